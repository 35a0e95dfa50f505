/** Directives of Apache's modules, with the contexts they are allowed in. @source `httpd -L` of 2.4 with the modules of its image */

interface Module {
  /** Allowed everywhere. */
  readonly any?: string;
  /** Not allowed in `<Directory>`, `<Files>`, `<Location>` and `<If>`. */
  readonly server?: string;
  /** Allowed only in those sections. */
  readonly directory?: string;
}

/** By the name in `LoadModule` and `<IfModule>`, without `_module`. Sections begin with `<`. */
export const APACHE_MODULES: Readonly<Record<string, Module>> = {
  core: {
    any: `<Files <IfModule <IfDefine <IfFile <IfDirective <IfSection <FilesMatch AddDefaultCharset AcceptPathInfo Define UnDefine Error <If <ElseIf
<Else ErrorDocument Options DefaultType FileETag EnableMMAP EnableSendfile ReadBufferSize HostnameLookups ServerSignature ContentDigest
UseCanonicalName UseCanonicalPhysicalPort Include IncludeOptional LogLevel LimitRequestBody LimitXMLRequestBody MaxRanges MaxRangeOverlaps
MaxRangeReversals RLimitCPU RLimitMEM RLimitNPROC CGIVar QualifyRedirectURL ForceType SetHandler SetOutputFilter SetInputFilter`,
    server: `<Directory <Location <VirtualHost <DirectoryMatch <LocationMatch AccessFileName DocumentRoot FlushMaxThreshold FlushMaxPipelined Protocol
AcceptFilter Port ServerAdmin ServerName ServerRoot DefaultRuntimeDir ErrorLog ErrorLogFormat ServerAlias ServerPath Timeout NameVirtualHost
ServerTokens LimitRequestLine LimitRequestFieldsize LimitRequestFields Mutex RegexDefaultOptions LimitInternalRecursion StrictHostCheck
AllowEncodedSlashes ScoreBoardFile ExtendedStatus SeeRequestTail PidFile MaxRequestsPerChild MaxConnectionsPerChild CoreDumpDirectory
MaxMemFree ThreadStackSize TraceEnable MergeTrailers Protocols ProtocolsHonorOrder HttpProtocolOptions RegisterHttpMethod MergeSlashes`,
    directory: '<Limit <LimitExcept AllowOverride AllowOverrideList CGIPassAuth',
  },
  so: {
    server: 'LoadModule LoadFile',
  },
  watchdog: {
    server: 'WatchdogInterval',
  },
  http_core: {
    server: 'KeepAliveTimeout MaxKeepAliveRequests KeepAlive',
  },
  log_config: {
    server: 'CustomLog GlobalLog TransferLog LogFormat BufferedLogs',
  },
  logio: {
    any: 'LogIOTrackTTFB',
  },
  version: {
    any: '<IfVersion',
  },
  unixd: {
    server: 'User Group ChrootDir Suexec',
  },
  mpm_event: {
    server: `ListenBacklog ListenCoresBucketsRatio Listen SendBufferSize ReceiveBufferSize ListenTCPDeferAccept StartServers ServerLimit MinSpareThreads
MaxSpareThreads MaxClients MaxRequestWorkers ThreadsPerChild ThreadLimit AsyncRequestWorkerFactor GracefulShutdownTimeout`,
  },
  authn_file: {
    directory: 'AuthUserFile',
  },
  authn_core: {
    server: '<AuthnProviderAlias',
    directory: 'AuthType AuthName',
  },
  authz_groupfile: {
    directory: 'AuthGroupFile',
  },
  authz_core: {
    server: '<AuthzProviderAlias',
    directory: 'Require <RequireAll <RequireAny <RequireNone AuthMerging AuthzSendForbiddenOnFailure',
  },
  access_compat: {
    directory: 'order allow deny Satisfy',
  },
  auth_basic: {
    directory: 'AuthBasicProvider AuthBasicAuthoritative AuthBasicFake AuthBasicUseDigestAlgorithm',
  },
  reqtimeout: {
    server: 'RequestReadTimeout',
  },
  filter: {
    any: 'FilterDeclare FilterProvider FilterChain FilterTrace AddOutputFilterByType FilterProtocol',
  },
  mime: {
    any: `AddCharset AddEncoding AddHandler AddInputFilter AddLanguage AddOutputFilter AddType DefaultLanguage MultiviewsMatch RemoveCharset
RemoveEncoding RemoveHandler RemoveInputFilter RemoveLanguage RemoveOutputFilter RemoveType`,
    server: 'TypesConfig',
    directory: 'ModMimeUsePathInfo',
  },
  headers: {
    any: 'Header RequestHeader',
  },
  setenvif: {
    any: 'SetEnvIf SetEnvIfNoCase SetEnvIfExpr BrowserMatch BrowserMatchNoCase',
  },
  autoindex: {
    any: `AddIcon AddIconByType AddIconByEncoding AddAlt AddAltByType AddAltByEncoding IndexOptions IndexOrderDefault IndexIgnore IndexIgnoreReset
AddDescription HeaderName ReadmeName FancyIndexing DefaultIcon IndexStyleSheet IndexHeadInsert`,
  },
  dir: {
    any: 'FallbackResource DirectoryIndex DirectorySlash DirectoryCheckHandler DirectoryIndexRedirect',
  },
  alias: {
    any: 'Alias ScriptAlias Redirect RedirectMatch RedirectTemp RedirectPermanent RedirectRelative AliasPreservePath',
    server: 'AliasMatch ScriptAliasMatch',
  },
  env: {
    any: 'PassEnv SetEnv UnsetEnv SetEnvFromFile',
  },
  rewrite: {
    any: 'RewriteEngine RewriteOptions RewriteBase RewriteCond RewriteRule',
    server: 'RewriteMap',
  },
  proxy: {
    any: `ProxyPassInterpolateEnv ProxyPass ProxyPassMatch ProxyPassReverse ProxyPassReverseCookiePath ProxyPassReverseCookieDomain ProxyErrorOverride
ProxyPreserveHost BalancerMember ProxySet ProxyAddHeaders Proxy100Continue`,
    server: `<Proxy <ProxyMatch ProxyRequests ProxyRemote ProxyRemoteMatch ProxyBlock ProxyReceiveBufferSize ProxyIOBufferSize ProxyMaxForwards NoProxy
ProxyDomain ProxyVia ProxyTimeout ProxyBadHeader BalancerGrowth BalancerPersist BalancerInherit ProxyPassInherit ProxyStatus
ProxySourceAddress`,
  },
  ssl: {
    any: `SSLCipherSuite SSLCACertificatePath SSLCACertificateFile SSLVerifyClient SSLVerifyDepth SSLUserName SSLOptions SSLLog SSLLogLevel`,
    server: `SSLPassPhraseDialog SSLSessionCache SSLCryptoDevice SSLRandomSeed SSLVHostSNIPolicy SSLEngine SSLFIPS SSLCertificateFile
SSLCertificateKeyFile SSLCertificateChainFile SSLSessionTicketKeyFile SSLCADNRequestPath SSLCADNRequestFile SSLCARevocationPath
SSLCARevocationFile SSLCARevocationCheck SSLSessionCacheTimeout SSLProtocol SSLHonorCipherOrder SSLCompression SSLSessionTickets
SSLInsecureRenegotiation SSLStrictSNIVHostCheck SSLSRPVerifierFile SSLSRPUnknownUserSeed SSLProxyEngine SSLProxyProtocol SSLProxyCipherSuite
SSLProxyVerify SSLProxyVerifyDepth SSLProxyCACertificateFile SSLProxyCACertificatePath SSLProxyCARevocationPath SSLProxyCARevocationFile
SSLProxyCARevocationCheck SSLProxyMachineCertificateFile SSLProxyMachineCertificatePath SSLProxyMachineCertificateChainFile
SSLProxyCheckPeerExpire SSLProxyCheckPeerCN SSLProxyCheckPeerName SSLOCSPEnable SSLOCSPDefaultResponder SSLOCSPOverrideResponder
SSLOCSPResponseTimeSkew SSLOCSPResponseMaxAge SSLOCSPResponderTimeout SSLOCSPUseRequestNonce SSLOCSPProxyURL SSLOCSPNoVerify
SSLOCSPResponderCertificateFile SSLStaplingCache SSLUseStapling SSLStaplingResponseTimeSkew SSLStaplingResponderTimeout
SSLStaplingResponseMaxAge SSLStaplingStandardCacheTimeout SSLStaplingReturnResponderErrors SSLStaplingFakeTryLater
SSLStaplingErrorCacheTimeout SSLStaplingForceURL SSLOpenSSLConfCmd`,
    directory: 'SSLRequireSSL SSLRequire SSLRenegBufferSize',
  },
  deflate: {
    any: 'DeflateInflateLimitRequestBody DeflateInflateRatioLimit DeflateInflateRatioBurst',
    server: `DeflateFilterNote DeflateWindowSize DeflateBufferSize DeflateMemLevel DeflateCompressionLevel DeflateAlterEtag`,
  },
  expires: {
    any: 'ExpiresActive ExpiresByType ExpiresDefault',
  },
  proxy_fcgi: {
    any: 'ProxyFCGIBackendType ProxyFCGISetEnvIf',
  },
  substitute: {
    any: 'Substitute SubstituteMaxLineLength SubstituteInheritBefore',
  },
  cgid: {
    any: 'CGIDScriptTimeout',
    server: 'ScriptLog ScriptLogLength ScriptLogBuffer ScriptSock',
  },
  include: {
    any: 'XBitHack SSIErrorMsg SSITimeFormat SSIUndefinedEcho',
    server: 'SSIStartTag SSIEndTag',
    directory: 'SSILegacyExprParser SSILastModified SSIEtag',
  },
};

/** Other modules of the image, which have no directives or only some that are not listed here. */
export const OTHER_MODULES: ReadonlySet<string> = new Set(
  'authz_host authz_user status socache_shmcb slotmem_shm proxy_http proxy_balancer proxy_wstunnel proxy_connect proxy_ajp lbmethod_byrequests http2 mpm_prefork mpm_worker cgi dav dav_fs userdir vhost_alias negotiation actions speling info unique_id usertrack remoteip ext_filter request allowmethods cache cache_disk file_cache auth_digest auth_form authn_anon authn_dbm authn_dbd authn_socache authz_dbm authz_owner session session_cookie dbd dumpio echo ratelimit sed xml2enc proxy_html brotli data macro heartbeat heartmonitor md'.split(
    ' ',
  ),
);

/** Modules compiled into the program. */
export const BUILT_IN = ['core', 'so', 'http_core'];

/** Directive in lower case → its module and the context it is allowed in. */
export const KNOWN = new Map(
  Object.entries(APACHE_MODULES).flatMap(([module, places]) =>
    Object.entries(places).flatMap(([place, names]: [string, string]) =>
      names.split(/\s+/).map((name) => [name.toLowerCase(), { module, place, name }] as const),
    ),
  ),
);

/** @param name  in lower case */
export function titleOf(name: string): string {
  return (KNOWN.get(name)?.name ?? name).replace(/^<.*/, '$&>');
}
