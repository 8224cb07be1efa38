/** Texts that claim nothing by themselves: titles, headings, legends, buttons, advice, and bare names and numbers. */
export const NO_CLAIMS = [
	/^(Replicas|Raft|Ingress|Rollout) diagram$/,
	/^(The managers? wants?|Waiting for a node|Tasks|Visitors|Published ports|Other ports|Update|Stack \S+|Why(, .* ago)?|Before \S+( was placed)?)$/,
	/^(Visitors to|Requests? to|Requests of the visitors to .*|Visitors to (port )?\S+|Port( \d+| · .*)?|Election timer, now)$/,
	/^(Service|(Earlier|Later|Latest) change|Request or port to show|Why\?|Press a port to send a request)$/,
	/^(waiting|pulling|not listening yet|listening|running|stopping|gets requests|check .*)$/,
	/^(Create a service|Run docker swarm init|The routing mesh only works|A load balancer skips|Bars above the line)/,
	/^(Visitors \d\S*|latest( #\d+)?|v\d+|The swarm only replaces its tasks once it has marked the node Down)$/,
	/^Each election starts a new term$/,
	/^([✓✕]|now|routing mesh|:?[\d.]+( s| min)?)$/,
	/^(Other tasks|Others|Grey: earlier requests|Tasks count all their answers so far|DOCKER-USER has the firewall's rules .*)$/
];
