/** The keywords of HAProxy 2.2 to 3.4. Source: the configuration manual and `haproxy -dKcfg`. */

const words = (text: string): ReadonlySet<string> => new Set(text.trim().split(/\s+/));

/** Keywords of the `global` section, except those that GLOBAL_FAMILY matches. */
export const GLOBAL = words(`
	acme.scheduler anonkey busy-polling ca-base chroot close-spread-time cluster-secret cpu-affinity cpu-map cpu-policy
	cpu-set crt-base daemon debug debug.counters default default-path description dns-accept-family
	expose-deprecated-directives expose-experimental-directives external-check fd-hard-limit force-cfg-parser-pause gid
	grace group h1-accept-payload-with-any-method h1-case-adjust h1-case-adjust-file
	h1-do-not-close-on-insecure-transfer-encoding h2-workaround-bogus-websocket-clients hard-stop-after
	harden.reject-privileged-ports.quic harden.reject-privileged-ports.tcp http-err-codes http-fail-codes
	httpclient.resolvers.disabled httpclient.resolvers.id httpclient.resolvers.prefer httpclient.retries
	httpclient.ssl.ca-file httpclient.ssl.verify httpclient.timeout.connect insecure-fork-wanted insecure-setuid-wanted
	issuers-chain-path jwt.decrypt_alg_list jwt.decrypt_enc_list key-base limited-quic localpeer log log-send-hostname
	log-tag lua-load lua-load-per-thread lua-prepend-path master-worker max-spread-checks max-threads-per-group
	maxcompcpuusage maxcomprate maxconn maxconnrate maxpipes maxsessrate maxsslconn maxsslrate maxzlibmem
	mworker-max-reloads nbproc nbthread no no-memory-trimming node noepoll noevports nogetaddrinfo nokqueue noktls
	nopoll noreuseport nosplice numa-cpu-mapping ocsp-update.disable ocsp-update.httpproxy ocsp-update.maxdelay
	ocsp-update.mindelay ocsp-update.mode pidfile pp2-never-send-local prealloc-fd presetenv profiling.memory
	profiling.tasks quick-exit quiet resetenv server-state-base server-state-file set-dumpable set-var set-var-fmt
	setcap setenv shm-stats-file shm-stats-file-max-objects spread-checks stats stats-file stress-level strict-limits
	thread-group thread-groups thread-hard-limit uid ulimit-n unix-bind unsetenv user warn-blocked-traffic-after
	zero-warning
`);
export const GLOBAL_FAMILY = /^(tune\.|ssl-|wurfl-|51degrees-|deviceatlas-)/;

/** Keywords of the `defaults`, `frontend`, `backend` and `listen` sections. */
export const PROXY = words(`
	acl backlog balance be-unpublished bind bind-process capture clitcpka-cnt clitcpka-idle clitcpka-intvl clitimeout
	compression contimeout cookie crt declare default-server default_backend description disabled dispatch email-alert
	enabled error-log-format errorfile errorfiles errorloc errorloc302 errorloc303 external-check filter
	filter-sequence force-be-switch force-persist fullconn grace guid hash-balance-factor hash-preserve-affinity
	hash-type http-after-response http-check http-error http-request http-response http-reuse http-send-name-header id
	ignore-persist load-server-state-from-file log log-format log-format-sd log-steps log-tag max-keep-alive-queue
	max-session-srv-conns maxconn mode monitor monitor-net monitor-uri no option persist quic-initial rate-limit
	redirect retries retry-on server server-state-file-name server-template source srvtcpka-cnt srvtcpka-idle
	srvtcpka-intvl srvtimeout stats stick stick-table tcp-check tcp-request tcp-response timeout transparent
	unique-id-format unique-id-header use-fcgi-app use-server use_backend
`);

export const OPTIONS = words(`
	accept-unsafe-violations-in-http-request accept-unsafe-violations-in-http-response
	abortonclose accept-invalid-http-request accept-invalid-http-response allbackups checkcache clitcpka contstats
	disable-h2-upgrade dontlog-normal dontlognull external-check forwarded forwardfor h1-case-adjust-bogus-client
	h1-case-adjust-bogus-server http-buffer-request http-drop-request-trailers http-drop-response-trailers
	http-ignore-probes http-keep-alive http-no-delay http-pretend-keepalive http-restrict-req-hdr-names
	http-server-close http-use-proxy-header http_proxy httpchk httpclose httplog httpslog idle-close-on-response
	independent-streams ldap-check log-health-checks log-separate-errors logasap mysql-check nolinger originalto
	persist pgsql-check prefer-last-server redis-check redispatch smtpchk socket-stats splice-auto splice-request
	splice-response spop-check srvtcpka ssl-hello-chk tcp-check tcp-smart-accept tcp-smart-connect tcpka tcplog
	transparent use-small-buffers
`);

/** Actions of `http-request` and `http-response` rules. */
export const ACTIONS = words(`
	accept add-acl add-header add-headers-bin allow attach-srv auth cache-store cache-use capture close del-acl
	del-header del-headers-bin del-map deny dgram-drop disable-l7-retry do-log do-resolve early-hint
	expect-netscaler-cip normalize-uri pause redirect reject replace-header replace-path replace-pathq replace-uri
	replace-value return sc-add-gpc sc-inc-gpc sc-inc-gpc0 sc-inc-gpc1 sc-set-gpt sc-set-gpt0 send-retry
	send-spoe-group set-bandwidth-limit set-bc-mark set-bc-tos set-dst set-dst-port set-fc-mark set-fc-tos set-header set-mark set-tos
	set-headers-bin set-log-level set-map set-method set-nice set-path set-pathq set-priority-class set-priority-offset
	set-query set-retries set-src set-src-port set-status set-timeout set-uri set-var set-var-fmt silent-drop
	strict-mode switch-mode tarpit track-sc0 track-sc1 track-sc2 unset-var use-service wait-for-body wait-for-handshake
`);

export const BIND = words(`
	accept-netscaler-cip accept-proxy allow-0rtt alpn backlog ca-file ca-ignore-err ca-sign-file ca-sign-pass
	ca-verify-file cc ciphers ciphersuites client-sigalgs crl-file crt crt-ignore-err crt-list curves default-crt
	defer-accept ecdhe ech expose-fd force-sslv3 force-tlsv10 force-tlsv11 force-tlsv12 force-tlsv13
	generate-certificates gid group guid-prefix id idle-ping interface ktls label level maxconn mode mss name namespace
	nbconn nice no-alpn no-ca-names no-sslv3 no-strict-sni no-tls-tickets no-tlsv10 no-tlsv11 no-tlsv12 no-tlsv13 npn
	prefer-client-ciphers process proto quic-cc-algo quic-force-retry quic-socket severity-output shards sigalgs ssl
	ssl-max-ver ssl-min-ver strict-sni tcp-md5sig tcp-ss tcp-ut tfo thread tls-ticket-keys tls-tickets transparent uid
	user v4v6 v6only verify
`);

export const SERVER = words(`
	addr agent-addr agent-check agent-inter agent-port agent-send allow-0rtt alpn backup ca-file cc check check-alpn
	check-pool-conn-name check-proto check-reuse-pool check-send-proxy check-sni check-sni-auto check-ssl
	check-via-socks4 ciphers ciphersuites client-sigalgs cookie crl-file crt curves disabled downinter enabled
	error-limit fall fastinter force-sslv3 force-tlsv10 force-tlsv11 force-tlsv12 force-tlsv13 guid hash-key
	healthcheck id idle-ping init-addr init-state inter ktls log-bufsize log-proto max-reuse maxconn maxqueue minconn
	namespace no-agent-check no-backup no-check no-check-reuse-pool no-check-send-proxy no-check-sni-auto no-check-ssl
	no-renegotiate no-send-proxy no-send-proxy-v2 no-send-proxy-v2-ssl no-send-proxy-v2-ssl-cn no-sni-auto no-ssl
	no-ssl-reuse no-sslv3 no-tfo no-tls-tickets no-tlsv10 no-tlsv11 no-tlsv12 no-tlsv13 no-verifyhost non-stick npn
	observe on-error on-marked-down on-marked-up pool-conn-name pool-low-conn pool-max-conn pool-purge-delay port proto
	proxy-v2-options quic-cc-algo redir renegotiate resolve-net resolve-opts resolve-prefer resolvers rise send-proxy
	send-proxy-v2 send-proxy-v2-ssl send-proxy-v2-ssl-cn set-proxy-v2-tlv-fmt shard sigalgs slowstart sni sni-auto
	socks4 source ssl ssl-max-ver ssl-min-ver ssl-reuse stick strict-maxconn tcp-md5sig tcp-ut tfo tls-tickets track
	usesrc verify verifyhost weight ws
`);

export const RESOLVERS = words('accepted_payload_size hold nameserver parse-resolv-conf resolve_retries timeout');

/** Sections whose contents are skipped. The user is warned when a keyword refers to one of them. */
export const OTHER_SECTIONS = words(
	'acme cache crt-store fcgi-app healthcheck http-errors log-forward log-profile mailers peers program ring traces userlist'
);

/** Keywords that are simulated or have no visible effect. Any other keyword triggers a "not simulated" note. */
export const WITHOUT_NOTE = {
	proxy: words(`
		acl backlog balance bind cookie default-server default_backend description enabled fullconn hash-type http-check
		http-request http-response http-reuse id log maxconn mode monitor-uri no option redirect retries server server-template
		stats stick-table timeout use_backend
	`),
	option: words(`
		abortonclose clitcpka contstats dontlognull forwardfor http-keep-alive http-server-close httpchk httpclose httplog
		log-separate-errors redispatch splice-auto splice-request splice-response srvtcpka tcp-check tcpka tcp-smart-accept
		tcp-smart-connect
	`),
	bind: words(
		'alpn backlog ciphers ciphersuites crt defer-accept maxconn name no-sslv3 no-tlsv10 no-tlsv11 ssl ssl-min-ver tfo v4v6'
	),
	server: words(`
		backup check cookie disabled fall id init-addr inter maxconn no-check port resolve-prefer resolvers rise ssl verify weight
	`)
};

/**
 * Counts each pair of adjacent letters in a word, for fuzzy matching. Source: HAProxy src/tools.c,
 * make_word_fingerprint.
 */
function fingerprint(word: string): Map<string, number> {
	const letters = `^${word
		.slice(0, 100)
		.toLowerCase()
		.replace(/[^a-z\d]/g, '-')
		.replace(/\d/g, '0')}^`;
	const counts = new Map<string, number>();
	for (let at = 1; at < letters.length; at++) {
		const pair = letters.slice(at - 1, at + 1);
		counts.set(pair, (counts.get(pair) ?? 0) + 1);
	}
	return counts;
}

/** Returns a suffix such as "; did you mean 'bind' maybe ?", or '' if no keyword is similar enough. */
export function suggestion(word: string, known: ReadonlySet<string>): string {
	const own = fingerprint(word);
	let best = { name: '', distance: Infinity };
	for (const name of known) {
		const other = fingerprint(name);
		const pairs = [...new Set([...own.keys(), ...other.keys()])];
		const distance = pairs.reduce((sum, pair) => sum + Math.abs((own.get(pair) ?? 0) - (other.get(pair) ?? 0)), 0);
		if (distance < best.distance) best = { name, distance };
	}
	return best.distance > 2 * Math.min(word.length, best.name.length) ? '' : `; did you mean '${best.name}' maybe ?`;
}
