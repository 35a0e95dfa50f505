import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** A pod is evicted from a node without power. It needs only a JDK, 17 or later: java DeadNodeTest.java */
public class DeadNodeTest {
  private static final String POD = """
      {"metadata": {"name": "shop"},
       "spec": {"nodeName": "node-1", "containers": [{"name": "shop", "image": "registry.example/shop:1.2"}]}}""";
  private static final String PODS = "/api/v1/namespaces/default/pods";

  /** The line that `serve --json` prints. */
  private static String ready;
  private static HttpClient http;

  public static void main(String[] arguments) throws Exception {
    var program = System.getProperty("os.name").startsWith("Windows") ? "k8s-descompuesto.cmd" : "k8s-descompuesto";
    var serve = new ProcessBuilder(program, "serve", "--json", "--cluster", "../cluster.yaml")
        .redirectError(ProcessBuilder.Redirect.INHERIT).start();
    // Closing its standard input ends it.
    try (var input = serve.getOutputStream()) {
      ready = serve.inputReader().readLine();
      http = HttpClient.newBuilder().sslContext(tls()).build();

      send(api(PODS).header("Content-Type", "application/json").POST(HttpRequest.BodyPublishers.ofString(POD)));
      control("/advance?for=10s", "");
      expect(field(send(api(PODS + "/shop")), "phase"), "Running");

      control("/fault", "{\"kind\": \"power\", \"host\": \"node-1\"}");
      control("/advance?for=7m", "");
      expect(field(send(api(PODS + "/shop")), "reason"), "DeletionByTaintManager");
    }
    expect(serve.waitFor(), 0);
    System.out.println("passed");
  }

  private static HttpRequest.Builder api(String path) {
    return HttpRequest.newBuilder(URI.create(field(ready, "server") + path));
  }

  private static void control(String path, String body) throws Exception {
    send(HttpRequest.newBuilder(URI.create(field(ready, "control") + path))
        .header("Authorization", "Bearer " + field(ready, "token"))
        .POST(HttpRequest.BodyPublishers.ofString(body)));
  }

  private static String send(HttpRequest.Builder request) throws Exception {
    var response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    if (response.statusCode() >= 400) throw new IOException(response.body());
    return response.body();
  }

  /** Trusts the cluster's CA and presents the administrator's certificate. */
  private static SSLContext tls() throws Exception {
    var pem = Files.readString(Path.of(field(ready, "key"))).replaceAll("-----.*-----", "");
    var certificate = certificate("certificate");
    var key = KeyFactory.getInstance(certificate.getPublicKey().getAlgorithm())
        .generatePrivate(new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(pem)));
    var store = KeyStore.getInstance("JKS");
    store.load(null, null);
    store.setCertificateEntry("ca", certificate("ca"));
    store.setKeyEntry("admin", key, new char[0], new Certificate[] {certificate});
    var keys = KeyManagerFactory.getInstance("SunX509");
    keys.init(store, new char[0]);
    var trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    var context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    return context;
  }

  private static Certificate certificate(String name) throws Exception {
    try (var file = Files.newInputStream(Path.of(field(ready, name)))) {
      return CertificateFactory.getInstance("X.509").generateCertificate(file);
    }
  }

  /** The last text field with this name. The JDK has no JSON parser. */
  private static String field(String json, String name) {
    return Pattern.compile("\"" + name + "\": ?\"([^\"]*)\"").matcher(json).results()
        .reduce((earlier, later) -> later).orElseThrow().group(1);
  }

  private static void expect(Object actual, Object wanted) {
    if (!actual.equals(wanted)) throw new AssertionError("expected " + wanted + ", got " + actual);
  }
}
