/** Advice for each Compose key that Swarm ignores. The editor shows the same advice as the drill. */
export const IGNORED_KEY_ADVICE: Readonly<Record<string, string>> = {
	build: 'Build and push the image first, and name it under image.',
	depends_on: 'All services start at once, so each has to retry until the others are ready.',
	restart: 'Use deploy.restart_policy. By default, Swarm replaces every task that exits.',
	container_name: 'Services reach each other by their service names.',
	links: 'Services on the same network reach each other by name.',
	external_links: 'Put both services on an external network.',
	expose: 'Services on the same network can already reach all ports.',
	network_mode: 'Use networks, or publish a port with mode: host.',
	privileged: 'Grant single capabilities with cap_add.',
	tmpfs: 'Add an entry with type: tmpfs under volumes.',
	shm_size: 'Mount a volume with type: tmpfs at /dev/shm.',
	ipv4_address: "Tasks can't have fixed addresses, so use the service's name.",
	ipv6_address: "Tasks can't have fixed addresses, so use the service's name."
};

export const RESTART_ADVICE =
	"Docker says that it ignores restart, but on-failure does become the restart policy. It's clearer to use deploy.restart_policy.";
