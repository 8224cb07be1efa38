// Compares the sandbox's output with the transcripts in test/support/data/world, which were checked against recordings of a
// real swarm. REWRITE=1 regenerates them.
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { runDataFile } from '../../../support/datadriven.ts';
import { Transcript } from '../transcript.ts';

const FILES = {
	'nodes.txt': 'nodes are listed, inspected, joined, promoted, drained',
	'services.txt': 'services are made, scaled, inspected, removed, and refused in the right words',
	'faults.txt': 'machines fail, networks part, and the swarm goes on as the real one does',
	'small-faults.txt':
		'disks fill up, clocks go wrong, registries and single connections fail, and all of it can be undone',
	'logs.txt': 'what tasks say is gathered from all nodes',
	'backup.txt': 'a manager is backed up, lost, restored, and goes on alone',
	'failed-force.txt': 'a failed --force-new-cluster stops the manager, whose data is then easy to erase',
	'ca.txt': 'root CA and certificates are renewed, and run out',
	'start-errors.txt': "clocks are set, and managers don't start with an expired certificate or a damaged log",
	'ingress.txt': 'a published port answers on every node',
	'containers.txt': 'images do what they are known for',
	'images.txt': 'images are made of containers and archives, carried, and are what they were',
	'copy.txt': 'files go into containers and come back',
	'events.txt': 'managers tell of services, nodes, networks, secrets and configs',
	'networks.txt': 'single containers run on networks of the swarm, find each other and services, and leave',
	'internet.txt': 'machines and containers reach the internet',
	'packages.txt': 'packages bring programs to the container that installs them',
	'registry.txt': 'images are pushed to a private registry, which shows them only to whom it knows',
	'missing.txt': 'tasks fail or wait when something they need is missing',
	'placement.txt': 'tasks run where they may, and say why they can not',
	'availability.txt': 'paused, drained and removed nodes keep or lose their tasks',
	'restarts.txt': 'tasks that ended are replaced as their policy says, and jobs run until they are complete',
	'updates.txt': 'updates replace what has changed, wait, fail, and are taken back',
	'addresses.txt': 'ports, addresses and names are given to services, kept, and given back',
	'refusals.txt': 'what can not be is refused in the words of Docker',
	'placeholders.txt': 'placeholders are filled in for each task, or refused in the words of Go',
	'stacks.txt': 'stacks are deployed from Compose files, listed, looked at, changed, removed',
	'without-daemon.txt': 'a machine without Docker, or without power, says so'
};

describe('transcripts', () => {
	test.each(Object.entries(FILES))('%s: %s', (name) => {
		const transcript = new Transcript();
		const path = fileURLToPath(new URL(`../../../support/data/world/${name}`, import.meta.url));
		const { count, differences } = runDataFile(path, (input) => transcript.run(input));
		console.log(`${name}: ${count} cases`);
		expect(differences.join('\n')).toBe('');
		expect(count).toBeGreaterThan(5);
	});
});
