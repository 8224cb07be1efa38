import { packageTable, type Package } from './package-table.ts';

/**
 * Debian packages that provide simulated programs, and their dependencies. The architecture `same` stands for
 * "Multi-Arch: same". Source: Debian 12's package lists of December 2026.
 */
export const DEBIAN_PACKAGES: ReadonlyMap<string, Package> = packageTable(`
apache2-utils|2.4.72-1~deb12u1|amd64|230512|458|0|libapr1 libaprutil1 libssl3|
bind9-dnsutils|1:9.18.49-1~deb12u3|amd64|158488|501|1|bind9-host bind9-libs libedit2 libjemalloc2 libkrb5-3 libprotobuf-c1|
bind9-host|1:9.18.49-1~deb12u3|amd64|57620|147|1|bind9-libs libjemalloc2|
bind9-libs|1:9.18.49-1~deb12u3|same|1185996|3509|1|libuv1 libfstrm0 libgssapi-krb5-2 libjemalloc2 libjson-c5 libkrb5-3 liblmdb0 libmaxminddb0 libnghttp2-14 libprotobuf-c1 libssl3 libxml2|
bsdextrautils|2.38.1-5+deb12u4|amd64|87340|338|0||
ca-certificates|20250419~deb12u2|all|160948|388|1|openssl|
curl|7.88.1-10+deb12u15|amd64|315764|489|1|libcurl4|
dnsutils|1:9.18.49-1~deb12u3|all|14224|26|1|bind9-dnsutils|
gettext|0.21-12|amd64|1300056|5825|0|gettext-base libxml2|
gettext-base|0.21-12|amd64|160164|645|0||
inetutils-telnet|2:2.4-2+deb12u3|amd64|120880|257|0|libk5crypto3 libkrb5-3 netbase|
iproute2|6.1.0-3|amd64|1045828|3516|0|libbpf1 libbsd0 libcap2-bin libelf1 libmnl0 libtirpc3 libxtables12|
iputils-ping|3:20221126-1+deb12u1|amd64|47172|121|0|libcap2-bin|
jq|1.6-2.1+deb12u3|amd64|64432|111|0|libjq1|
krb5-locales|1.20.1-2+deb12u5|all|63520|273|0||
less|590-2.1~deb12u2|amd64|132044|313|0||
libapr1|1.7.2-3+deb12u1|same|102116|288|0||
libaprutil1|1.6.3-1+deb12u1|same|89048|284|0|libapr1 libexpat1 libgdbm6 libssl3|
libatomic1|12.2.0-14+deb12u1|same|9376|45|0||
libbpf1|1:1.1.2-0+deb12u1|same|145032|385|0|libelf1|
libbrotli1|1.0.9-2+deb12u1|same|274704|783|1||
libbsd0|0.11.7-2|same|117416|202|0||
libcap2-bin|1:2.66-4+deb12u3+b1|amd64|35220|133|0||libpam-cap
libcbor0.8|0.8.0-2+b1|same|27436|98|0||
libcurl4|7.88.1-10+deb12u15|same|392184|840|1|libbrotli1 libgssapi-krb5-2 libldap-2.5-0 libnghttp2-14 libpsl5 librtmp1 libssh2-1 libssl3|ca-certificates
libedit2|3.1-20221030-2|same|92992|258|0|libbsd0|
libelf1|0.188-2.1|same|173796|1036|0||
libexpat1|2.5.0-1+deb12u6|same|110832|422|0||
libfido2-1|1.12.0-2+b1|same|77216|241|0|libcbor0.8 libssl3|
libfstrm0|0.6.1-1|same|21596|70|0||
libgdbm6|1.23-3|same|72248|129|0||
libgpm2|1.20.7-10+b1|same|14216|45|0||
libgssapi-krb5-2|1.20.1-2+deb12u5|same|135168|425|0|libk5crypto3 libkrb5-3 libkrb5support0|
libicu72|72.1-3+deb12u1|same|9376124|36170|0||
libjemalloc2|5.3.0-1|same|275000|872|0||
libjq1|1.6-2.1+deb12u3|same|136460|366|0|libonig5|
libjson-c5|0.16-2|same|44120|109|0||
libk5crypto3|1.20.1-2+deb12u5|same|79712|261|0|libkrb5support0|
libkeyutils1|1.6.3-2|same|8808|40|0||
libkrb5-3|1.20.1-2+deb12u5|same|332280|1077|0|libk5crypto3 libkeyutils1 libkrb5support0 libssl3|krb5-locales
libkrb5support0|1.20.1-2+deb12u5|same|33212|134|0||
libldap-2.5-0|2.5.13+dfsg-5|same|183248|553|0|libsasl2-2|libldap-common
libldap-common|2.5.13+dfsg-5|all|29348|92|0||
liblmdb0|0.9.24-1|same|44996|104|0||
liblzf1|3.6-3|same|10192|39|0||
libmaxminddb0|1.7.1-1|same|29812|76|0||
libmnl0|1.0.4-3|same|12476|46|0||
libncursesw6|6.4-4|same|133824|412|0||libgpm2
libnghttp2-14|1.52.0-1+deb12u3|same|72404|220|0||
libonig5|6.9.8-1|same|187828|666|0||
libpam-cap|1:2.66-4+deb12u3+b1|same|15052|53|0||
libpcap0.8|1.10.3-1|same|156700|368|0||
libproc2-0|2:4.0.2-3|same|62804|232|0||
libprotobuf-c1|1.4.1-1+b1|same|27492|69|0||
libpsl5|0.21.2-1|same|58684|96|0||publicsuffix
librtmp1|2.4+20151223.gitfa8646d.1-2+b2|same|60824|146|0||
libsasl2-2|2.1.28+dfsg-10+deb12u1|same|59908|167|1|libsasl2-modules-db|libsasl2-modules
libsasl2-modules|2.1.28+dfsg-10+deb12u1|same|66868|284|1|libssl3|
libsasl2-modules-db|2.1.28+dfsg-10+deb12u1|same|20524|77|1||
libssh2-1|1.10.0-3+deb12u1|same|175976|353|1|libssl3|
libssl3|3.0.22-1~deb12u2|same|2039888|6042|1||
libtirpc-common|1.3.3+ds-1|all|14048|35|0||
libtirpc3|1.3.3+ds-1|same|85192|226|0|libgssapi-krb5-2 libtirpc-common|
libuv1|1.44.2-1+deb12u1|same|135616|294|0||
libxml2|2.9.14+dfsg-1.3~deb12u6|same|688760|1867|1|libicu72|
libxtables12|1.8.9-2|same|30752|101|0||
nano|7.2-1+deb12u1|amd64|689556|2804|0|libncursesw6|
net-tools|2.10-0.1+deb12u2|amd64|243404|978|0||
netbase|6.4|all|12800|36|0||
netcat-openbsd|1.219-1|amd64|41520|108|0|libbsd0|
nfs-common|1:2.6.2-4+deb12u1|amd64|259632|1111|0||
nfs-kernel-server|1:2.6.2-4+deb12u1|amd64|151664|611|0|nfs-common|
openssh-client|1:9.2p1-2+deb12u10|amd64|993532|5801|0|libedit2 libfido2-1 libgssapi-krb5-2 libssl3|
openssl|3.0.22-1~deb12u2|amd64|1441784|2315|1|libssl3|
procps|2:4.0.2-3|amd64|708712|2091|0|libncursesw6 libproc2-0|psmisc
psmisc|23.6-1|amd64|258696|909|0||
publicsuffix|20230209.2326-1|all|126380|339|0||
redis-tools|5:7.0.15-1~deb12u10|amd64|991988|5837|1|libatomic1 libjemalloc2 liblzf1 libssl3|
sudo|1.9.13p3-1+deb12u4|amd64|1890344|6055|1||
tcpdump|4.99.3-1|amd64|466880|1332|0|libpcap0.8 libssl3|
telnet|0.17+2.4-2+deb12u3|all|41896|54|0|inetutils-telnet|
wget|1.21.3-1+deb12u1|amd64|937340|3521|0|libpsl5|ca-certificates
xxd|2:9.0.1378-2+deb12u2|amd64|84116|135|0||
`);

/** The packages that every Debian system has installed, with their versions. */
export const DEBIAN_BASE: ReadonlyMap<string, string> = new Map([
	['bash', '5.2.15-2+b13'],
	['coreutils', '9.1-1'],
	['diffutils', '1:3.8-4'],
	['findutils', '4.9.0-4'],
	['grep', '3.8-5'],
	['sed', '4.9-1+deb12u1'],
	['tar', '1.34+dfsg-1.2+deb12u1'],
	['mawk', '1.3.4.20200120-3.1']
]);
