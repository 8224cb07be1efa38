import { packageTable, type Package } from './package-table.ts';

/**
 * Alpine packages that provide simulated programs, and their dependencies. Source: public build logs of Alpine 3.22.
 * Sizes, and the versions of less common packages, are estimates.
 */
export const ALPINE_PACKAGES: ReadonlyMap<string, Package> = packageTable(`
apache2-utils|2.4.63-r4|x86_64|70000|230|0|apr apr-util|
apr|1.7.5-r0|x86_64|100000|230|0||
apr-util|1.6.3-r1|x86_64|80000|200|0|apr libexpat|
bash|5.2.37-r0|x86_64|480000|1300|0|readline|
bind-libs|9.20.10-r0|x86_64|1300000|3100|0|fstrm krb5-libs json-c nghttp2-libs protobuf-c userspace-rcu libuv libxml2|
bind-tools|9.20.10-r0|x86_64|140000|420|0|bind-libs|
brotli-libs|1.1.0-r2|x86_64|370000|850|0||
busybox-extras|1.37.0-r18|x86_64|60000|130|0||
c-ares|1.34.5-r0|x86_64|100000|230|0||
ca-certificates|20241121-r2|x86_64|150000|690|0||
curl|8.14.1-r1|x86_64|150000|270|0|libcurl|
docker-cli|28.2.2-r0|x86_64|9000000|29000|0|ca-certificates|
fstrm|0.6.1-r4|x86_64|20000|60|0||
gettext|0.24.1-r0|x86_64|1000000|3600|0|gettext-envsubst|
gettext-envsubst|0.24.1-r0|x86_64|15000|40|0|libintl|
iproute2|6.15.0-r0|x86_64|900000|2300|0|libcap2 libmnl|
iputils|20240905-r0|x86_64|2000|8|0|iputils-arping iputils-clockdiff iputils-ping iputils-tracepath|
iputils-arping|20240905-r0|x86_64|13000|32|0|libcap2|
iputils-clockdiff|20240905-r0|x86_64|10000|28|0|libcap2|
iputils-ping|20240905-r0|x86_64|40000|90|0|libcap2|
iputils-tracepath|20240905-r0|x86_64|9000|24|0||
jq|1.8.0-r0|x86_64|150000|340|0|oniguruma|
json-c|0.18-r1|x86_64|30000|80|0||
keyutils-libs|1.6.3-r4|x86_64|7000|24|0||
krb5-conf|1.0-r2|x86_64|3000|12|0||
krb5-libs|1.21.3-r0|x86_64|700000|2100|0|krb5-conf libcom_err keyutils-libs libverto|
libbsd|0.12.2-r0|x86_64|40000|110|0|libmd|
libcap2|2.76-r0|x86_64|20000|56|0||
libcom_err|1.47.2-r2|x86_64|7000|24|0||
libcurl|8.14.1-r1|x86_64|360000|680|0|brotli-libs c-ares libidn2 nghttp2-libs libpsl zstd-libs|
libedit|20250104.3.1-r1|x86_64|80000|180|0|libncursesw|
libexpat|2.7.1-r0|x86_64|60000|130|0||
libidn2|2.3.7-r0|x86_64|90000|240|0|libunistring|
libintl|0.24.1-r0|x86_64|50000|130|0||
libmd|1.1.0-r0|x86_64|20000|50|0||
libmnl|1.0.5-r2|x86_64|9000|24|0||
libncursesw|6.5_p20250503-r0|x86_64|150000|330|0|ncurses-terminfo-base|
libpcap|1.10.5-r1|x86_64|130000|270|0||
libproc2|4.0.4-r3|x86_64|30000|80|0||
libpsl|0.21.5-r3|x86_64|60000|120|0|libidn2|
libunistring|1.3-r0|x86_64|690000|1800|0||
libuv|1.51.0-r0|x86_64|80000|200|0||
libverto|0.3.2-r2|x86_64|10000|30|0||
libxml2|2.13.8-r0|x86_64|480000|1200|0|xz-libs|
nano|8.4-r0|x86_64|270000|650|0|libncursesw|
ncurses-terminfo-base|6.5_p20250503-r0|x86_64|20000|190|0||
net-tools|2.10-r3|x86_64|160000|450|0||
netcat-openbsd|1.229.1-r0|x86_64|20000|50|0|libbsd|
nghttp2-libs|1.65.0-r0|x86_64|70000|180|0||
oniguruma|6.9.10-r0|x86_64|170000|540|0||
openssh-client-default|10.0_p1-r7|x86_64|1300000|4000|0|libedit|
openssl|3.5.0-r0|x86_64|330000|790|0||
pcre2|10.43-r1|x86_64|220000|570|0||
procps-ng|4.0.4-r3|x86_64|300000|760|0|libncursesw libproc2|
protobuf-c|1.5.2-r0|x86_64|15000|40|0||
readline|8.2.13-r1|x86_64|130000|300|0|libncursesw|
tcpdump|4.99.5-r1|x86_64|400000|1000|0|libpcap|
userspace-rcu|0.15.2-r0|x86_64|60000|200|0||
wget|1.25.0-r1|x86_64|230000|550|0|libidn2 pcre2|
xz-libs|5.8.1-r0|x86_64|80000|190|0||
zstd-libs|1.5.7-r0|x86_64|300000|650|0||
`);

/** Maps alternative package names to the real names. */
export const ALPINE_ALIASES: Readonly<Record<string, string>> = {
	procps: 'procps-ng',
	'openssh-client': 'openssh-client-default',
	envsubst: 'gettext-envsubst'
};
