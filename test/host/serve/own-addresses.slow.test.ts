/** The address for an audience, from made-up adapters and routing tables. */
import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';
import { expect, onTestFinished, test, vi } from 'vitest';
import { defaultRoutesIn, rankAddresses } from '../../../src/host/serve/page/own-addresses.ts';
import { servePage } from '../../../src/host/serve/page/page-server.ts';
import { composeLastSlide } from '../../../src/ui/ink/parts/last-slide.ts';
import { createTheme } from '../../../src/ui/ink/theme.ts';
import { textFor } from '../../../src/ui/tutor/app/text/text.ts';
import { invitationTo } from '../../../src/ui/tutor/modes/talk/room/room-link.ts';

const ranked = (adapters: Record<string, string>, table = '') =>
  rankAddresses(
    Object.fromEntries(
      Object.entries(adapters).map(([name, address]) => [
        name,
        [
          { address: 'fe80::1', family: 'IPv6', internal: false },
          { address, family: 'IPv4', internal: address.startsWith('127.') },
        ],
      ]),
    ),
    defaultRoutesIn(table),
  );

const linux = `Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT
tun0\t00000000\t0100080A\t0003\t0\t0\t0\t00000080\t0\t0\t0
wlp3s0\t00000000\t0101A8C0\t0003\t0\t0\t600\t00000000\t0\t0\t0
enp0s31f6\t00000000\t010014AC\t0003\t0\t0\t100\t00000000\t0\t0\t0
docker0\t000011AC\t00000000\t0001\t0\t0\t0\t0000FFFF\t0\t0\t0
`;

const macOS = `   route to: default
destination: default
       mask: default
    gateway: 10.20.0.1
  interface: en0
      flags: <UP,GATEWAY,DONE,STATIC,PRCLONING,GLOBAL>
`;

const windows = `IPv4 Tabla de enrutamiento
===========================================================================
Rutas activas:
Destino de red        Máscara de red   Puerta de enlace   Interfaz  Métrica
          0.0.0.0          0.0.0.0      192.168.1.1     192.168.1.14    281
          0.0.0.0          0.0.0.0      En vínculo        172.20.10.3     35
     192.168.56.0    255.255.255.0      En vínculo      192.168.56.1      5
===========================================================================
Rutas persistentes:
  Dirección de red  Máscara de red  Dirección de puerta de enlace  Métrica
          0.0.0.0          0.0.0.0     192.168.56.1       1
`.replaceAll('\n', '\r\n');

test('the address of the default route with the lowest metric comes first', () => {
  const laptop = { lo: '127.0.0.1', docker0: '172.17.0.1', tun0: '10.8.0.2', wlp3s0: '192.168.1.14' };
  expect(ranked({ ...laptop, enp0s31f6: '172.20.0.9' }, linux)).toEqual([
    '172.20.0.9',
    '192.168.1.14',
    '10.8.0.2',
    '172.17.0.1',
  ]);
  expect(ranked({ en5: '192.168.2.1', en0: '10.20.3.4' }, macOS)).toEqual(['10.20.3.4', '192.168.2.1']);
  expect(
    ranked({ 'Ethernet 2': '192.168.56.1', 'Wi-Fi': '192.168.1.14', 'vEthernet (External)': '172.20.10.3' }, windows),
  ).toEqual(['172.20.10.3', '192.168.1.14', '192.168.56.1']);
});

test.each([
  ['VirtualBox Host-Only Network', '192.168.56.1', '192.168.1.14'],
  ['Ethernet 2', '192.168.56.1', '10.0.0.7'],
  ['VMware Network Adapter VMnet8', '192.168.10.1', '172.20.10.3'],
  ['vEthernet (WSL)', '172.28.0.1', '203.0.113.5'],
  ['Ethernet', '169.254.3.4', '203.0.113.5'],
  ['Ethernet', '100.101.2.3', '10.0.0.7'],
])('without a default route, %s at %s comes after %s', (name, address, wanted) => {
  for (const table of ['', 'route: not in table', macOS])
    expect(ranked({ [name]: address, 'Wi-Fi': wanted }, table)).toEqual([wanted, address]);
});

test('a server on all addresses names the first, and the invitation lists the others', async () => {
  const adapter = { netmask: '255.255.255.0', family: 'IPv4', mac: '', internal: false, cidr: null } as const;
  const adapters = vi.spyOn(os, 'networkInterfaces').mockReturnValue({
    'VirtualBox Host-Only Network': [{ ...adapter, address: '192.168.56.1' }],
    'Made-up Wi-Fi': [{ ...adapter, address: '192.168.1.14' }],
  });
  syncBuiltinESMExports();
  onTestFinished(() => {
    adapters.mockRestore();
    syncBuiltinESMExports();
  });
  const served = await servePage(new Map(), { host: '0.0.0.0', port: 0 });
  if (typeof served === 'string') throw new Error(served);
  onTestFinished(served.close);
  const { port } = new URL(served.address);
  expect(served.address).toBe(`http://192.168.1.14:${port}/`);
  const theme = createTheme({ hasColour: false, isAscii: false });
  for (const language of ['en', 'es'] as const)
    expect(composeLastSlide(invitationTo(served), 80, 23, theme, textFor(language)).join('\n')).toContain(
      `http://192.168.56.1:${port}/`,
    );
});
