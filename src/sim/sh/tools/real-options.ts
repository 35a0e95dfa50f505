/** The options of the real tools, so that one which is not simulated is not reported as a typing mistake. */

/** Rows of `tool -LETTERS long-name…`, from `--help` on Debian 12. An indented line continues its row. */
const GNU = `
awk -CDEFILMNOPSVbcdefghilnoprstv assign exec field-separator file include lint posix re-interval sandbox source traditional
base64 -diw decode ignore-garbage wrap
basename -asz multiple suffix zero
bc -hilqsvw interactive mathlib quiet standard warn
cat -AETbenstuv number number-nonblank show-all show-ends show-nonprinting show-tabs squeeze-blank
chgrp -HLPRcfhv changes dereference no-dereference no-preserve-root preserve-root quiet recursive reference silent verbose
chmod -Rcfv changes no-preserve-root preserve-root quiet recursive reference silent verbose
chown -HLPRcfhv changes dereference from no-dereference no-preserve-root preserve-root quiet recursive reference silent verbose
cksum -aclwz algorithm check debug ignore-missing length quiet status strict tag untagged warn zero
cmp -bilnsv bytes ignore-initial print-bytes quiet silent verbose
column -EHJLNORTVWcdehilnoprstx fillrows json keep-empty-lines output-separator output-width separator table table-columns table-columns-limit
  table-header-repeat table-hide table-name table-noextreme table-noheadings table-order table-right table-truncate table-wrap tree tree-id
  tree-parent
comm -123z check-order nocheck-order output-delimiter total zero-terminated
cp -HLPRSTZabdfilnprstuvx archive attributes-only backup context copy-contents dereference force interactive link no-clobber no-dereference
  no-preserve no-target-directory one-file-system parents preserve recursive reflink remove-destination sparse strip-trailing-slashes suffix
  symbolic-link target-directory update verbose
cut -Mbcdfnsz bytes characters complement delimiter fields only-delimited output-delimiter zero-terminated
date -IRdfrsu date debug file iso-8601 reference resolution rfc-3339 rfc-email set universal utc
df -BHPTahikltvx all block-size exclude-type human-readable inodes local no-sync output portability print-type si sync total type
diff -BCDEFINSTUWXZabcdeilnpqrstuvwxy brief color context ed exclude exclude-from expand-tabs from-file horizon-lines ifdef ignore-all-space
  ignore-blank-lines ignore-case ignore-file-name-case ignore-matching-lines ignore-space-change ignore-tab-expansion ignore-trailing-space
  initial-tab label left-column line-format minimal new-file no-dereference no-ignore-file-name-case normal paginate palette rcs recursive
  report-identical-files show-c-function show-function-line side-by-side speed-large-files starting-file strip-trailing-cr suppress-blank-empty
  suppress-common-lines tabsize text to-file unidirectional-new-file unified width
dirname -z zero
dmesg - clear facility file follow-new json since until userspace
du -0BDHLPSXabcdhklmstx all apparent-size block-size bytes count-links dereference dereference-args exclude exclude-from files0-from human-readable
  inodes max-depth no-dereference null one-file-system separate-dirs si summarize threshold time time-style total
env -0CSiuv block-signal chdir debug default-signal ignore-environment ignore-signal list-signal-handling null split-string unset
envsubst -Vhv variables
expand -it initial tabs
fallocate -Vcdhilnopvxz collapse-range dig-holes insert-range keep-size length offset posix punch-hole verbose zero-range
fold -bsw bytes spaces width
free -Vbcghklmstvw bytes committed count gibi giga human kibi kilo lohi mebi mega pebi peta seconds si tebi tera total wide
grep -ABCDEFGHILNPRTUVZabcdefhilmnoqrsvwxz after-context basic-regexp before-context binary binary-files byte-offset color colour context count
  dereference-recursive devices directories exclude exclude-dir exclude-from extended-regexp file files-with-matches files-without-match fixed-strings
  group-separator ignore-case include initial-tab invert-match label line-buffered line-number line-regexp max-count no-filename no-group-separator
  no-ignore-case no-messages null null-data only-matching perl-regexp quiet recursive regexp silent text with-filename word-regexp
gzip -19LNSVcdfhklnqrtv best decompress fast force keep license list name no-name quiet recursive rsyncable stdout suffix synchronous test verbose
head -cnqvz bytes lines quiet silent verbose zero-terminated
hexdump -CLVbcdefhnosvx canonical color format format-file length no-squeezing one-byte-char one-byte-octal skip two-bytes-decimal two-bytes-hex
  two-bytes-octal
hostname -AFIabdfisy alias all-fqdns all-ip-addresses boot domain file fqdn ip-address long nis short yp
id -GZagnruz context group groups name real user zero
install -CDSTZbcdgmopstv backup compare context directory group mode no-target-directory owner preserve-context preserve-timestamps strip
  strip-program suffix target-directory verbose
join -12aeijotvz check-order header ignore-case nocheck-order zero-terminated
killall - context interactive older-than process-group younger-than
ln -FLPSTbdfinrstv backup directory force interactive logical no-dereference no-target-directory physical relative suffix symbolic target-directory
  verbose
ls -1ABCDFGHILNQRSTUXZabcdfghiklmnopqrstuvwx all almost-all author block-size classify color context dereference dereference-command-line
  dereference-command-line-symlink-to-dir directory dired escape file-type format full-time group-directories-first hide hide-control-chars
  human-readable hyperlink ignore ignore-backups indicator-style inode kibibytes literal no-group numeric-uid-gid quote-name quoting-style recursive
  reverse show-control-chars si size sort tabsize time time-style width zero
lsns -HJPQTVWhlnoprtu filter json list list-columns noheadings notruncate nowrap output output-all persistent raw task tree type
md5sum -bctwz binary check ignore-missing quiet status strict tag text warn zero
mkdir -Zmpv context mode parents verbose
mkfifo -Zm context mode
mktemp -dpqtu directory dry-run quiet suffix tmpdir
mv -STZbfintuv backup context force interactive no-clobber no-target-directory strip-trailing-slashes suffix target-directory update verbose
netstat - cache continuous fib groups interfaces masquerade route statistics
nice -2n adjustment
nl -bdfhilnpsvw body-numbering footer-numbering header-numbering join-blank-lines line-increment no-renumber number-format number-separator
  number-width section-delimiter starting-line-number
nproc - all ignore
nsenter -CFGSTUWZaimnprtuw all cgroup follow-context ipc mount net no-fork pid preserve-credentials root setgid setuid target time user uts wd wdns
od -ANSabcdfijlostvwx address-radix endian format output-duplicates read-bytes skip-bytes strings traditional width
paste -dsz delimiters serial zero-terminated
pgrep -AFGLOPUVacdfghilnorstuvwx cgroup count delimiter euid exact full group ignore-ancestors ignore-case inverse lightweight list-full list-name
  logpidfile newest ns nslist older oldest parent pgroup pidfile runstates session terminal uid
pkill -AFGLOPUVcefghinoqrstux cgroup count echo euid exact full group ignore-ancestors ignore-case logpidfile newest ns nslist older oldest parent
  pgroup pidfile queue runstates session signal terminal uid
printenv -0 null
readlink -efmnqsvz canonicalize canonicalize-existing canonicalize-missing no-newline quiet silent verbose zero
realpath -LPemqsz canonicalize-existing canonicalize-missing logical no-symlinks physical quiet relative-base relative-to strip zero
rev -Vh
rm -IRdfirv dir force interactive no-preserve-root one-file-system preserve-root recursive verbose
rmdir -pv ignore-fail-on-non-empty parents verbose
sed -Eefilnrsuz debug expression file follow-symlinks in-place line-length null-data posix quiet regexp-extended sandbox separate silent unbuffered
seq -fsw equal-width format separator
setsid -Vcfhw ctty fork wait
sha1sum -bctwz binary check ignore-missing quiet status strict tag text warn zero
sha256sum -bctwz binary check ignore-missing quiet status strict tag text warn zero
sha512sum -bctwz binary check ignore-missing quiet status strict tag text warn zero
shuf -einorz echo head-count input-range output random-source repeat zero-terminated
sort -CMRSTVbcdfghikmnorstuz batch-size buffer-size check compress-program debug dictionary-order field-separator files0-from general-numeric-sort
  human-numeric-sort ignore-case ignore-leading-blanks ignore-nonprinting key merge month-sort numeric-sort output parallel random-sort random-source
  reverse sort stable temporary-directory unique version-sort zero-terminated
split -Cabdelntux additional-suffix bytes elide-empty-files filter hex-suffixes line-bytes lines number numeric-suffixes separator suffix-length
  unbuffered verbose
ss - dccp diag events family filter kill mptcp net packet query raw sctp socket summary tipc unix vsock xdp
stat -Lcft cached dereference file-system format printf terse
stdbuf -eio error input output
strings -TUVadefhnostvw all bytes data encoding include-all-whitespace output-separator print-file-name radix target unicode
sync -df data file-system
sysctl -ANVXabdefhnopqrwx all binary deprecated dry-run ignore load names pattern quiet system values write
tac -brs before regex separator
tail -Fcfnqsvz bytes follow lines max-unchanged-stats pid quiet retry silent sleep-interval verbose zero-terminated
tar -ABCFGHIJKLMNOPRSTUVWXZabcdfghijklmnoprstuvwxz absolute-names acls add-file after-date anchored append atime-preserve auto-compress backup
  block-number blocking-factor bzip2 catenate check-device check-links checkpoint checkpoint-action clamp-mtime compare compress concatenate
  confirmation create delay-directory-restore delete dereference diff directory exclude exclude-backups exclude-caches exclude-caches-all
  exclude-caches-under exclude-from exclude-ignore exclude-ignore-recursive exclude-tag exclude-tag-all exclude-tag-under exclude-vcs
  exclude-vcs-ignores extract file files-from force-local format full-time get group group-map gunzip gzip hard-dereference hole-detection ignore-case
  ignore-command-error ignore-failed-read ignore-zeros incremental index-file info-script interactive keep-directory-symlink keep-newer-files
  keep-old-files label level list listed-incremental lzip lzma lzop mode mtime multi-volume new-volume-script newer newer-mtime no-acls no-anchored
  no-auto-compress no-check-device no-delay-directory-restore no-ignore-case no-ignore-command-error no-null no-overwrite-dir no-quote-chars
  no-recursion no-same-owner no-same-permissions no-seek no-selinux no-unquote no-verbatim-files-from no-wildcards no-wildcards-match-slash no-xattrs
  null numeric-owner occurrence old-archive one-file-system one-top-level overwrite overwrite-dir owner owner-map pax-option portability posix
  preserve-order preserve-permissions quote-chars quoting-style read-full-records record-size recursion recursive-unlink remove-files restrict
  rmt-command rsh-command same-order same-owner same-permissions seek selinux show-defaults show-omitted-dirs show-snapshot-field-ranges
  show-stored-names show-transformed-names skip-old-files sort sparse sparse-version starting-file strip-components suffix tape-length test-label
  to-command to-stdout totals touch transform uncompress ungzip unlink-first unquote update usage use-compress-program utc verbatim-files-from verbose
  verify volno-file warning wildcards wildcards-match-slash xattrs xattrs-exclude xattrs-include xform xz zstd
tee -aip append ignore-interrupts output-error
timeout -ksv foreground kill-after preserve-status signal verbose
touch -acdfhmrt date no-create no-dereference reference time
tr -Ccdst complement delete squeeze-repeats truncate-set1
tree -ACDFHIJLNPQRSTUXacdfghilnopqrstuvx charset device dirsfirst du fflinks filelimit filesfirst fromfile gitfile gitignore hintro houtro ignore-case
  info infofile inodes matchdirs metafirst nolinks noreport prune si sort timefmt
truncate -cors io-blocks no-create reference size
tty -s quiet silent
uname -aimnoprsv all hardware-platform kernel-name kernel-release kernel-version machine nodename operating-system processor
unexpand -at all first-only tabs
uniq -Dcdfisuwz all-repeated check-chars count group ignore-case repeated skip-chars skip-fields unique zero-terminated
uptime -Vhps pretty since
watch -bcdeghnpqtvwx beep chgexit color differences equexit errexit exec interval no-title no-wrap precise
wc -Lclmw bytes chars files0-from lines max-line-length words
who -HTabdlmpqrstuw all boot count dead heading ips login lookup mesg message process runlevel short time users writable
xargs -0EILPadeilnoprstx arg-file delimiter eof exit interactive max-args max-chars max-lines max-procs no-run-if-empty null open-tty process-slot-var
  replace show-limits verbose`;

/** From busybox 1.35. */
const BUSYBOX = `
awk -Fefv
base64 -dw
basename -as
bc -lqsw
cat -Abentv
chgrp -HLPRcfhv
chmod -Rcfv
chown -HLPRcfhv
cmp -lns
cp -HLPRTadfilnprstu
cut -DFObcdfns
date -DIRdrsu
df -BPTahikmt
diff -BLNSTUabdiqrstw
du -HLabcdhklmsx
env -0iu
expand -it
fallocate -lo
fold -bsw
free -bghkm
grep -ABCEFHLRcefhilmnoqrsvwxz
gzip -cdfkt
head -cnqv
hexdump -Cbcdefnosvx
hostname -Fdfis
id -Ggnru
ln -STbfnstv
ls -1ACFHLRSXacdhilnprstuvwx
md5sum -csw
mkdir -mp
mkfifo -m
mktemp -dpqtu
mv -Tfint
nl -bisvw
nsenter -FGSUimnprtuw ipc mount net no-fork pid preserve-credentials root setgid setuid target user uts wd
od -ANSabcdfhijlostvwx
paste -ds
readlink -fnv
rm -Rfir
rmdir -p
sed -Eefinr
seq -sw
setsid -c
sha1sum -csw
sha256sum -csw
sha512sum -csw
shuf -einoz
sort -MVbcdfgiknorstuz
stat -Lcflt
strings -fnot
sync -df
tail -Fcfnqsv
tar -CJOZafhjkmovz
tee -ai
timeout -ks
touch -acdhmrt
tr -cds
truncate -cs
tty -s
uname -aimnoprsv
unexpand -aft
uniq -cdfisuwz
watch -nt
wc -Lclmw
who -Ha
xargs -0EIPanprstx`;

const SAME_AS: Readonly<Record<string, string>> = { egrep: 'grep', fgrep: 'grep', gunzip: 'gzip', zcat: 'gzip' };

export interface RealOptions {
  readonly letters: string;
  readonly long: readonly string[];
}

export function realOptions(tool: string, isGnu: boolean): RealOptions {
  const start = `${SAME_AS[tool] ?? tool} -`;
  const row = (isGnu ? GNU : BUSYBOX).split(/\n(?! )/).find((each) => each.startsWith(start));
  const [letters = '', ...long] = row?.slice(start.length).split(/\s+/) ?? [];
  return { letters, long };
}

/** The long option that a letter stands for, if that is `help` or `version`. */
export function aboutOption(tool: string, letter: string): string | undefined {
  if (tool === 'cmp') return letter === 'v' ? 'version' : undefined;
  if (!/^(dmesg|envsubst|free|killall|lsns|pgrep|pkill|ps|ss|sysctl|uptime|whereis)$/.test(tool)) return undefined;
  if (letter === 'V') return 'version';
  return (letter === 'h' && !/^(free|killall|ps)$/.test(tool)) || `${tool} ${letter}` === 'sysctl d'
    ? 'help'
    : undefined;
}
