/** The flags of iptables 1.8, nft 1.0 and conntrack 1.4, and the matches and targets of iptables that are not simulated. */
import { type GivenFlags, readFlags } from '../../lib/flags/read-flags.ts';
import type { FlagError } from '../../lib/flags/scan.ts';
import { ignoredNotices, type Support } from '../../lib/flags/support.ts';

export interface CommandResult {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
}

/** With the options of the simulated matches and targets. Their parsers know which take values. */
export const IPTABLES_FLAGS: Support = {
  works: `-A|--append -C|--check -D|--delete -I|--insert -R|--replace -L|--list -S|--list-rules -F|--flush -Z|--zero -N|--new-chain|--new -X|--delete-chain
    -P|--policy -E|--rename-chain -t|--table -n|--numeric -v|--verbose --line-numbers -V|--version -h|--help -s|--source|--src -d|--destination|--dst
    -i|--in-interface -o|--out-interface -p|--protocol|--proto -m|--match -j|--jump -g|--goto --dport|--destination-port --sport|--source-port --syn --tcp-flags
    --icmp-type --comment --state --ctstate --mark --src-type --dst-type --mode --probability --every --packet --nfacct-name --dports --sports --ports --set --rcheck --update
    --remove --name --seconds --hitcount --reap --rsource --mask --reject-with --to-destination --to-source --to-ports --random --random-fully --persistent
    --set-mark --set-xmark --and-mark --or-mark --xor-mark --log-prefix --log-level`,
  harmless: {
    'nobody else holds the lock': '-w|--wait',
    'counters only count packets': '-x|--exact -c|--set-counters',
    'the name of the program says so already': '-4|--ipv4',
  },
  ignored: '-W|--wait-interval: -M|--modprobe:',
  notSimulated: `-6|--ipv6 -f|--fragment --tcp-option --chunk-types --ctproto --ctorigsrc --ctorigdst --ctreplsrc --ctrepldst
    --ctorigsrcport --ctorigdstport --ctreplsrcport --ctrepldstport --ctstatus --ctexpire --ctdir --limit-iface-in --limit-iface-out --rdest --rttl
    --log-tcp-sequence --log-tcp-options --log-ip-options --log-uid --log-macdecode --icmpv6-type`,
};

export const OTHER_MATCHES =
  /^(ah|bpf|cgroup|cluster|connbytes|connlabel|connlimit|connmark|cpu|dccp|devgroup|dscp|ecn|esp|hashlimit|helper|hl|icmp6|iprange|ipvs|length|limit|mac|owner|physdev|pkttype|policy|quota|rateest|realm|rpfilter|set|socket|string|tcpmss|time|tos|ttl|u32)$/;

export const OTHER_TARGETS =
  /^(AUDIT|CHECKSUM|CLASSIFY|CONNMARK|CONNSECMARK|CT|DSCP|ECN|HL|HMARK|IDLETIMER|NETMAP|NFLOG|NFQUEUE|NOTRACK|QUEUE|RATEEST|SECMARK|SET|SYNPROXY|TCPMSS|TCPOPTSTRIP|TEE|TOS|TPROXY|TRACE|TTL)$/;

export const IPTABLES_SAVE_FLAGS: Support = {
  works: '-t|--table: -c|--counters -f|--file: -V|--version',
  ignored: '-M|--modprobe: -d|--dump',
};

export const IPTABLES_RESTORE_FLAGS: Support = {
  works: '-n|--noflush -t|--test -T|--table: -V|--version -h|--help',
  harmless: { 'nobody else holds the lock': '-w|--wait:?', 'counters only count packets': '-c|--counters' },
  ignored: '-v|--verbose -W|--wait-interval: -M|--modprobe:',
};

export const NFT_FLAGS: Support = {
  works: '-a|--handle -n|--numeric -y|--numeric-priority -s|--stateless -t|--terse -c|--check -f|--file: -v|--version',
  notSimulated: `-h|--help -V -D|--define -i|--interactive -I|--includepath -o|--optimize -u|--guid -N|--reversedns -S|--service -p|--numeric-protocol
    -T|--numeric-time -e|--echo -j|--json -d|--debug`,
};

export const CONNTRACK_FLAGS: Support = {
  works: `-L|--dump -D|--delete -F|--flush -C|--count -S|--stats -p|--proto|--protonum: -s|--src|--orig-src: -d|--dst|--orig-dst: --sport|--orig-port-src:
    --dport|--orig-port-dst: -r|--reply-src: -q|--reply-dst: --state:`,
  notSimulated: `-G|--get -I|--create -A|--add -U|--update -E|--event -R|--load-file -V|--version -h|--help -z|--zero -o|--output -e|--event-mask -b|--buffer-size
    -f|--family -t|--timeout -u|--status -m|--mark -c|--secmark -l|--label --label-add --label-del -i|--id -n|--src-nat -g|--dst-nat -j|--any-nat -w|--zone
    --orig-zone --reply-zone --tuple-src --tuple-dst --mask-src --mask-dst --reply-port-src --reply-port-dst --icmp-type --icmp-code --icmp-id`,
};

export function notSimulated(what: string): CommandResult {
  return { stdout: '', stderr: `not simulated: ${what}\n`, exitCode: 64 };
}

/** @returns the result to end with, if a flag is unknown or not simulated */
export function toolFlags(
  tool: string,
  support: Support,
  args: readonly string[],
  refusal: (error: FlagError) => CommandResult,
): GivenFlags | CommandResult {
  // The rules after nft's flags may contain negative numbers.
  const result = readFlags(support, args, { dialect: 'getopt', stops: tool === 'nft' });
  if (result.kind === 'error') return refusal(result);
  return result.kind === 'flags' ? result.flags : notSimulated(`${tool} ${result.flag}`);
}

export function withNotices(tool: string, ignored: readonly string[], result: CommandResult): CommandResult {
  return { ...result, stderr: ignoredNotices(tool, ignored) + result.stderr };
}
