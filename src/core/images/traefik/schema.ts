import type { Version } from './version.ts';

/** The schema of one Traefik setting. */
export interface Field {
	name: string;
	kind: 'text' | 'flag' | 'number' | 'duration' | 'texts' | 'struct' | 'structs' | 'map' | 'text map' | 'anything';
	fields: Field[];
	/** True for a struct that can be enabled without setting any of its fields, as in `--api`. */
	canStandAlone: boolean;
	/** True if the setting isn't simulated, so using it shows a warning. */
	needsNote: boolean;
}

const KINDS: Readonly<Record<string, Field['kind']>> = {
	'': 'text',
	'?': 'flag',
	'#': 'number',
	'~': 'duration',
	',': 'texts',
	'{': 'struct',
	'!{': 'struct',
	'[]{': 'structs',
	'*{': 'map',
	'*': 'text map',
	'=': 'anything'
};

/**
 * Parses the compact schema notation. Each field is a name followed by a type suffix from KINDS. A leading minus sets
 * `needsNote`.
 */
function parseSchema(text: string): Field[] {
	const open: Field[][] = [[]];
	// eslint-disable-next-line regexp/no-super-linear-move, regexp/no-super-linear-backtracking -- The text is our own schema.
	for (const [token, minus, name = '', mark = ''] of text.matchAll(/\}|(-?)(\w+)(\S*?\{|[?#~,*=]?)/g)) {
		if (token === '}') {
			open.pop();
			continue;
		}
		const field: Field = {
			name,
			kind: KINDS[mark]!,
			fields: [],
			canStandAlone: mark === '!{',
			needsNote: minus === '-'
		};
		open.at(-1)!.push(field);
		if (mark.endsWith('{')) open.push(field.fields);
	}
	return open[0]!;
}

const DOMAINS = 'domains[]{main sans,}';
const DOCKER = `endpoint exposedByDefault? constraints network defaultRule watch? allowEmptyServices? httpClientTimeout~
	-useBindPortIP? -tls= -username -password`;
const STICKY = 'sticky!{cookie!{name secure? httpOnly? sameSite maxAge# path domain}}';
const IP_LIST = '{sourceRange, -ipStrategy= rejectStatusCode#}';

/** Returns the schema of Traefik's static configuration. Source: `traefik --help` in 2.11 and 3.7. */
export function staticSchema({ isV2 }: Version): Field[] {
	return parseSchema(`
		configFile global{checkNewVersion? sendAnonymousUsage? -notAppendXForwardedFor?}
		entryPoints*{
			address -allowACMEByPass? reusePort? ${isV2 ? '' : 'asDefault? -observability='} -proxyProtocol= http2= -http3= udp=
			forwardedHeaders{insecure? trustedIPs, connection, -notAppendXForwardedFor?}
			transport{lifeCycle{requestAcceptGraceTimeout~ graceTimeOut~} -respondingTimeouts= -keepAliveMaxRequests# -keepAliveMaxTime~}
			http{
				redirections{entryPoint{to scheme permanent? priority#}} middlewares, tls!{options certResolver ${DOMAINS}}
				-encodedCharacters= -encodeQuerySemicolons? -sanitizePath? maxHeaderBytes#
			}
		}
		providers{
			providersThrottleDuration~ -precedence, file{directory filename watch? debugLogGeneratedTemplate?}
			docker!{${DOCKER} swarmMode? swarmModeRefreshSeconds~} ${isV2 ? '-marathon= -rancher=' : `swarm!{${DOCKER} refreshSeconds~}`}
			-consul= -consulCatalog= -ecs= -etcd= -http= -knative= -kubernetesCRD= -kubernetesGateway= -kubernetesIngress=
			-kubernetesIngressNGINX= -nomad= -plugin= -redis= -rest= -zooKeeper=
		}
		api!{insecure? dashboard? -basePath -debug? dashboardName disableDashboardAd?}
		ping!{entryPoint manualRouting? terminatingStatusCode#}
		log!{level format filePath noColor? maxSize# maxAge# maxBackups# compress? -otlp=}
		accessLog!{filePath format addInternals? bufferingSize# dualOutput? filters{statusCodes, -retryAttempts? -minDuration~} -fields= -otlp=}
		serversTransport{
			insecureSkipVerify? -rootCAs, maxIdleConnsPerHost# -spiffe=
			forwardingTimeouts{dialTimeout~ responseHeaderTimeout~ idleConnTimeout~}
		}
		certificatesResolvers*{
			acme{
				email caServer storage keyType httpChallenge!{entryPoint delay~} tlsChallenge!{delay~} -dnsChallenge= -eab= -profile
				-preferredChain -certificatesDuration# -emailAddresses, -disableCommonName? -caCertificates, caSystemCertPool? -caServerName
				clientTimeout~ clientResponseHeaderTimeout~ certificateTimeout~
			}
			-tailscale=
		}
		-metrics= -tracing= -hostResolver= -experimental=
		${isV2 ? 'pilot=' : 'core{defaultRuleSyntax} tcpServersTransport= -spiffe= ocsp='}
	`);
}

/**
 * Returns the schema of Traefik's dynamic configuration, with fields in the order that its API prints them. Source:
 * docs/content/reference/dynamic-configuration/file.yaml.
 */
export function dynamicSchema({ isV2 }: Version): Field[] {
	return parseSchema(`
		http{
			routers*{
				entryPoints, middlewares, service rule ${isV2 ? '' : 'ruleSyntax -parentRefs, -observability='} priority#
				tls!{options certResolver ${DOMAINS}}
			}
			services*{
				loadBalancer{
					${STICKY} servers[]{url weight# -preservePath? scheme port} strategy
					healthCheck{scheme -mode path method status# port# interval~ -unhealthyInterval~ timeout~ hostname followRedirects? headers*}
					-passiveHealthCheck= passHostHeader? responseForwarding= -serversTransport
				}
				weighted{services[]{name weight#} -sticky= -healthCheck=} -mirroring= -failover= -highestRandomWeight= -middlewares,
			}
			middlewares*{
				addPrefix{prefix} stripPrefix{prefixes, forceSlash?} replacePath{path} replacePathRegex{regex replacement}
				redirectScheme{scheme port permanent?} redirectRegex{regex replacement permanent?} chain{middlewares,}
				basicAuth{users, usersFile realm removeHeader? headerField} ipAllowList${IP_LIST} ipWhiteList${IP_LIST}
				retry{attempts# initialInterval~ -timeout~ -status, -maxRequestBodyBytes# -disableRetryOnNetworkError? -retryNonIdempotentMethod?}
				headers{
					customRequestHeaders* customResponseHeaders* stsSeconds# stsIncludeSubdomains? stsPreload? forceSTSHeader? frameDeny?
					customFrameOptionsValue contentTypeNosniff? browserXssFilter? customBrowserXSSValue contentSecurityPolicy
					referrerPolicy permissionsPolicy -contentSecurityPolicyReportOnly -publicKey -isDevelopment? -featurePolicy
					-accessControlAllowCredentials? -accessControlAllowHeaders, -accessControlAllowMethods, -accessControlAllowOriginList,
					-accessControlAllowOriginListRegex, -accessControlExposeHeaders, -accessControlMaxAge# -addVaryHeader? -allowedHosts,
					-hostsProxyHeaders, -sslProxyHeaders* -sslRedirect? -sslTemporaryRedirect? -sslHost -sslForceHost?
				}
				-buffering= -circuitBreaker= -compress= -contentType= -digestAuth= -encodedCharacters= -errors= -forwardAuth= -grpcWeb=
				-inFlightReq= -passTLSClientCert= -plugin= -rateLimit= -stripPrefixRegex=
			}
			-serversTransports=
		}
		-tcp= -udp=
		tls{certificates[]{certFile keyFile stores,} -options= stores*{defaultCertificate{certFile keyFile} -defaultGeneratedCert=}}
	`);
}

/** Returns the schema of the labels that configure the provider, such as `traefik.enable`. */
export function providerLabelSchema(version: Version): Field[] {
	const swarm = version.since('3.2.2') ? 'swarm{network lbSwarm?}' : '';
	return parseSchema(`enable? docker{network lbSwarm? -allowNonRunning?} ${swarm}`);
}
