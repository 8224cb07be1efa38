/** A known reason for a difference between simulated and real output. */
interface Reason {
	why: string;
	/** Matches the affected commands, which are written as `file seq node$ command`. */
	command: RegExp;
	/** Must match every line of the diff, including its "- " or "+ " prefix. */
	lines: RegExp;
}

/** Differences caused by the real machines' kernel. Unlike other reasons, this one can be combined with a second in one diff. */
const LAB_KERNEL: Reason = {
	why: 'The recorded machines have cgroup v1, and neither systemd nor AppArmor. Ours are ordinary Debian servers.',
	command: /docker (info|(container )?inspect)/,
	lines: /^[-+] +(Cgroup (Driver|Version): \w+|apparmor|cgroupns|"(CgroupnsMode|AppArmorProfile)": "[\w-]*",)$/
};

const REASONS: readonly Reason[] = [
	{
		why: 'The recorded programs weren’t from Docker’s own packages, whose build details we show.',
		command: /^engine-29 1 /,
		lines: /^[-+] +(Client:|Git ?[cC]ommit:|Built:|Version: +v?[12]\.)/
	},
	{
		why: 'The recorded machines have cgroup v1 and more memory.',
		command: /^engine-29 2[01] /,
		lines: /^- (--stderr|WARNING: Support for cgroup v1)|^[-+] +Memory:/
	},
	{
		why: 'Not simulated: the progress lines of containerd’s store. Ours are those of the old store.',
		command: /^engine-29 (23|116) /,
		lines: /^\+ <12>: Verifying Checksum$|^- <12>: Waiting$/
	},
	{
		why: 'The stand-in images share one layer, which the machine already had.',
		command: /^engine-29 26 /,
		lines: /^\+ <12>: /
	},
	{
		why: 'The stand-in images only have one platform.',
		command: /^engine-29 32 /,
		lines: /^\+ +("OS": "linux"|"Architecture": "arm64",|\},|\{)$/
	},
	{
		why: 'The stand-in images have other commands, sizes and ages.',
		command: /^engine-29 3[3-8] /,
		lines: /^[-+] (<12> +)?(nginx|alpine|busybox)\b/
	},
	{
		why: 'The recorded eth0 is a veth in the range of ingress, so Docker finds no address. A server’s is a device (moby, resolveSystemAddr).',
		command: /^backup 4[89] /,
		lines:
			/^- (--stderr|--exit 1|Error .*(system's IP address|not a swarm manager))|^\+ ($|Swarm initialized|To add a| +docker swarm join|ID |<25>)/
	},
	{
		why: 'The recorded daemon was in its first run. After a restart, it shows the default bridge’s gateway too.',
		command: /^networks 7 /,
		lines: /"(Subnet|Gateway)": "172\.17\./
	},
	{
		why: 'The kernel of the recorded machines has no IP_VS, so the routing mesh refuses connections and virtual IPs don’t respond.',
		command: /wget .*http:\/\/10\.0\.0\.\d:(80|8081)\/|exec \w+ (ping|sh) .*/,
		lines: /exit=|tu-demo|^[-+] *(PING|\d+ bytes|\d+ packets|round-trip|---|--exit|$)/
	},
	{
		why: 'The static busybox in the recorded images crashes when it looks up a name.',
		command: /exec \w+ wget .*http:\/\/[a-z]/,
		lines: /^[-+] (--exit|--stderr|tu-demo|wget:)/
	},
	{
		why: 'The recording used a replacement for Docker Hub, which words its errors differently.',
		command: /docker (pull|run) \S*(nosuch|httpd:9)/,
		lines: /denied|manifest unknown/
	},
	{
		why: 'The order depends on a Go map or on random IDs.',
		command:
			/info --format|config ls --format|inspect -f '\{\{json \.Endpoint|inspect --pretty|nslookup|prune|deploy|logs|tar |events --since|node ls/,
		lines: /RemoteManagers|rev=1|VirtualIPs|^[-+] Networks:|^the same lines in another order$/
	},
	{
		why: 'Left over from an init that failed: an address, or the gateway bridge.',
		command: /^cluster \d+ \w+\$ docker (info|network ls)/,
		lines: /Manager Addresses|:2377|docker_gwbridge/
	},
	{
		why: 'This follows from the accident that the replay leaves out: in the recording, wrk2 is a manager by now.',
		command: /^cluster (2[5-9]\d|3\d\d) \w+\$ docker node (ls|inspect|rm)/,
		lines: /wrk[12]|"Role"|raft|not down|wrk3 {2}Down/
	},
	{
		why: 'By now, a container can have written a different number of lines to each stream.',
		command: /^logs \d+ \w+\$ docker service logs .*talk/,
		lines: /\b(line|err) <n>$|--stderr/
	},
	{
		why: 'The scheduler picks nodes at random, so different tasks run on this one.',
		command: /docker (network inspect|ps|node ps|volume ls|info|service ps --filter node=)/,
		lines:
			/"(Name|EndpointID|MacAddress|IPv4Address|IPv6Address|<64>|lb-\S+|<address>)"|^[-+] *[{}\]],?$|^[-+] $|<12>|^[-+] local /
	},
	{
		why: 'Not modelled: a manager that loses its role can’t reach its own control socket for a moment.',
		command: /^cluster 42[78] /,
		lines: /control\.sock|not a swarm manager/
	},
	{
		why: 'A real client takes longer to start than the leader needs to allocate a network.',
		command: /^cluster 551 /,
		lines: /"Driver"/
	},
	{
		why: 'The node left about ten seconds ago, so it may or may not be marked Down yet.',
		command: /^cluster 339 /,
		lines: /wrk[23] {2}/
	},
	{
		why: 'Docker generates random names, so they sort differently.',
		command: /^services 149 /,
		lines: /^the same lines in another order$/
	},
	{
		why: 'Random: with another seed, our tasks do what the recorded ones did.',
		command: /task states, .* \(as recorded with seed \d+\)$/,
		lines: /^[-+] [a-z ]+$/
	},
	{
		why: 'The recorded machine took three seconds to start a container that crashes after three, so its crash loop was at a different point. Three more recordings all came out differently.',
		command: /^updates, task states, case: (update-monitor 8s|rollback 3)/,
		lines: /^[-+] [a-z ]+$/
	},
	{
		why: 'Random: events show updates of the nodes that ran the service’s tasks, and only this node’s own containers.',
		command: /^looking 6[024] /,
		lines: /^[-+] (node update( swarm)? (mgr|wrk)[123]|container \w+ \{.*\}|service update \{"name":"talk"\})$/
	},
	{
		why: 'The memory of the recorded machine at that time.',
		command: /^looking 37 /,
		lines: /"MemoryBytes"/
	},
	{
		why: 'It depends on whether the locked manager was the leader. In a second recording it was Ready at first.',
		command: /^managers (44|61) /,
		lines: /mgr3 {2}(Ready|Unknown|Down) {2}Active {2}Unreachable/
	},
	{
		why: 'The recorded machine was busy, so replacing a slot had progressed differently. In another recording, all 23 sequences were as they are here.',
		command: /^rotation, task states, case: (networks|ports) change/,
		lines: /^[-+] (new )?pending assigned [a-z ]+$/
	},
	{
		why: 'Either of two managers can win the election, and the nodes report to the winner at random times.',
		command: /^(failures (834|838|911|963)|autolock (56|62|69)) \w+\$ docker node ls$/,
		lines: /^[-+] <25>( \*)? {2}(mgr|wrk)[123] {2}(Ready|Down|Unknown) {2}Active/
	},
	{
		why: 'Here the last manager was the leader, so it takes longer to notice that it’s alone.',
		command: /^failures 917 /,
		lines: /does not have a leader|DeadlineExceeded/
	},
	{
		why: 'A node that hasn’t reported since the election became Down a few seconds before this command, or a few seconds after.',
		command: /^failures 96[45] /,
		lines: /(global|replicated) {2}|web\.<slot> .* Shutdown {2}Running/
	},
	{
		why: 'The replacement first went to a random machine, before the managers knew that the machine was cut off.',
		command: /^failures 1(141|196) /,
		lines: /\\_ web\.<slot> .* Shutdown {2}(Assigned|Running|Shutdown) <age>$/
	},
	{
		why: 'After the partition was repaired, the election ended just before this command; in the recording, just after it.',
		command: /^failures 1201 /,
		lines: /^[-+] (ID|--stderr|--exit 1|Error response .* does not have a leader|<12>)/
	},
	{
		why: 'The tasks were at a different point in their crash loop.',
		command: /^(failures 141[12]|updates (4596|3477|3379|4749)) /,
		lines: /lab\/crash|\\_ web/
	},
	{
		why: 'A removed task stays visible for a quarter of a second after it stops. The recorded command ran in that time.',
		command: /^services 223 /,
		lines: /Remove {2}Shutdown/
	},
	{
		why: 'The machine in the recording was busy, so the tasks already existed when the client first asked for them.',
		command: /^services 312 /,
		lines: /waiting for new tasks/
	},
	{
		why: 'At each poll, a different number of the job’s tasks can have finished.',
		command: /^services 3(44|52|53) /,
		lines: /^[-+] active tasks: \d out of \d tasks$/
	},
	{
		why: 'The scheduler picks machines at random, and failed tasks of a job are listed together if they ran on the same machine.',
		command: /^services 356 /,
		lines: /jobfail\.<25> {2}/
	},
	{
		why: 'The machine in the recording was busy, so the update hadn’t got as far.',
		command: /^updates 76[236] /,
		lines: /State"?:|Completed(At)?"?:|Message"?:/
	},
	{
		why: 'An update replaces the slots in random order, so the task history isn’t the same.',
		command: /^updates \d+ \w+\$ docker service ps/,
		lines:
			/^[-+] <(12|25)> {2}(\\_ web\.<slot> .* Shutdown {2}(Shutdown|Failed|Rejected)|web\.<slot> .* Ready {2}(Assigned|Preparing)) <age>/
	},
	{
		why: 'The recorded swarm used to have another network. Its manager also runs the redis task.',
		command: /^stack (92|93|98|99|136) /,
		lines:
			/"(Addr|Name|EndpointID|MacAddress|IPv4Address|IPv6Address|Containers|Peers|IP|<64>|lb-\S+|\S+vxlanid_list)":|^[-+] *[{}[\]]+,?$|app_counter-net/
	},
	{
		why: 'The update was one slot further along.',
		command: /^stack 114 /,
		lines: /app_web\.<slot> {2}nigelpoulton/
	},
	{
		why: 'Dates, and the sizes of files that aren’t copies of real ones.',
		command: /^backup 10 /,
		lines: /^[-+] (total|[-d][rwx-]{9}) /
	},
	{
		why: 'The recorded machines only listen on their own address, and the managers come in random order.',
		command: /^backup 11 /,
		lines: /ListenAddr/
	},
	{
		why: 'The restored machine can have had other tasks, both running and old ones.',
		command: /^backup (33|45|47) /,
		lines: /\\_ borg\.<slot> .* Shutdown {2}(Failed|Running|Shutdown) <age>/
	},
	{
		why: 'The recording removed an earlier service outside this scenario, so its containers disappeared at a different moment.',
		command: /^containers 33[0-2] /,
		lines: /container destroy|"Action":"destroy"/
	},
	{ why: 'Any of the slots can be waiting.', command: /service ps .*(hostp2|c6)/, lines: /(hostp2|c6)\.\d/ },
	{
		why: 'There’s a registry here; this part was recorded without one.',
		command: /^autolock 1 /,
		lines: /--stderr|registry|digest|different|versions/
	}
];

/** Matches the task states that depend on timing: on a busy machine, a task may be a state ahead or behind. */
const ON_THE_WAY = /\b(New|Pending|Assigned|Accepted|Preparing|Ready|Starting|Running|Shutdown|Complete)\b/g;

/** Returns true if the real and simulated rows only differ in how far their tasks have progressed. */
function isOnlyFurther(command: string, lines: readonly string[]): boolean {
	if (!/docker (service|node|stack) (ps|ls|services)/.test(command)) return false;
	const rows = (sign: string): string[] =>
		lines
			.filter((line) => line.startsWith(sign))
			.map((line) =>
				line
					.slice(2)
					.replace(ON_THE_WAY, '<state>')
					.replace(/ {2}\d+\/(\d+) {2}/, '  <n>/$1  ')
					.replace(/ {2}(<node>|\*:\S+)(?= |$)/g, '')
					.replace(/ {2}"no suitable node.*$/, '')
			)
			.sort();
	const missing = rows('-');
	return missing.length > 0 && missing.join('\n') === rows('+').join('\n');
}

/** Returns the known reason for a difference from the real output, or undefined if there's none. */
export function reasonFor(command: string, difference: string): string | undefined {
	const lines = difference.split('\n');
	const others = LAB_KERNEL.command.test(command) ? lines.filter((line) => !LAB_KERNEL.lines.test(line)) : lines;
	if (others.length === 0) return LAB_KERNEL.why;
	if (others.length < lines.length) return reasonFor(command, others.join('\n'))?.concat(' ', LAB_KERNEL.why);
	if (isOnlyFurther(command, lines))
		return 'The recorded machine was busy with four such swarms, so its tasks hadn’t progressed as far, or were further along.';
	return REASONS.find((reason) => reason.command.test(command) && lines.every((line) => reason.lines.test(line)))?.why;
}
