// Tests the version labels of tasks. Only a change that replaces tasks creates a new version.
import { expect, test } from 'vitest';
import { replicasView, type ReplicasViewModel } from '../../../src/core/view/replicas/replicas.ts';
import { Versions } from '../../../src/core/view/versions.ts';
import { Story } from './story.ts';

const view = ({ world }: Story): ReplicasViewModel => replicasView(world.view, () => 'worker');
/** Returns each image with its tasks' version label, such as 'httpd:2.2.32 2.2.32'. */
const versions = (story: Story): string[] =>
	[
		...new Set(view(story).nodeRows.flatMap(({ tasks }) => tasks.map(({ version, image }) => `${image} ${version}`)))
	].sort();
const slots = (story: Story): string[] => view(story).services[0]!.slots.map(({ version }) => version);

const web = (): Story =>
	Story.swarm(1, 2).do('docker service create -d --name web --replicas 4 --update-delay 20s httpd:2.2.32');

test("repeating an update or rolling back doesn't change the versions of running tasks", () => {
	const story = web().do('docker service update -d --image httpd:2.4.16 web', 10);
	const labels = ['httpd:2.2.32 2.2.32', 'httpd:2.4.16 2.4.16'];
	expect(versions(story)).toEqual(labels);
	for (const command of ['update -d --image httpd:2.4.16', 'update -d --update-delay 30s', 'rollback -d']) {
		story.do(`docker service ${command} web`, 1);
		expect(versions(story), command).toEqual(labels);
	}
});

test('a version keeps its look, which differs from that of the version it replaces', () => {
	const story = Story.swarm(1, 2).do('docker service create -d --name web nigelpoulton/tu-demo:v1', 60);
	const looks = [
		'update -d --no-resolve-image --image nigelpoulton/tu-demo:v2',
		'update -d --no-resolve-image --image nigelpoulton/tu-demo:v1',
		'update -d --image httpd:2.4.16',
		'rollback -d'
	].map((command) => {
		const [slot] = view(story.do(`docker service ${command} web`, 90)).services[0]!.slots;
		return `${slot!.version} ${slot!.isSolid ? 'solid' : 'light'}`;
	});
	expect(looks).toEqual(['v2 solid', 'v1 light', 'httpd solid', 'v1 light']);
});

test('all tasks end up on the new version, even if the delay is changed during the update', () => {
	const story = web().do('docker service update -d --image httpd:2.4.16 web', 10);
	story.do('docker service update -d --update-delay 5s web', 3);
	const { update } = view(story).services[0]!;
	expect(update).toMatchObject({ updated: 1 });
	story.do('', 90);
	expect(slots(story)).toEqual(Array(4).fill('2.4.16'));
	story.do('docker service update -d --update-delay 1s --limit-memory 64M web', 2);
	expect(new Set(slots(story))).toEqual(new Set(['2.4.16', '2.4.16 #2']));
	story.do('docker service scale -d web=5', 60);
	expect(slots(story)).toEqual(Array(5).fill('2.4.16 #2'));
});

test('new constraints only replace the tasks whose nodes do not meet them', () => {
	const story = web();
	const onWorkers = view(story).nodeRows.filter(({ mark }) => mark.machine !== 'mgr1');
	const kept = onWorkers.reduce((sum, { tasks }) => sum + tasks.length, 0);
	expect(kept).toBeLessThan(4);
	story.do('docker service update -d --constraint-add node.role==worker web', 2);
	const band = view(story).services[0]!;
	expect(band.update!.updated).toBeGreaterThanOrEqual(kept);
	expect(band.slots.filter(({ version }) => version === band.slots[0]!.wantedVersion).length).toBeLessThanOrEqual(4);
	story.do('', 60);
	expect(view(story).services[0]).toMatchObject({ running: 4, update: undefined });
	expect(slots(story)).toEqual(['', '', '', '']);
});

test('returning to the first tag keeps tags as version labels, even though only the first has a digest', () => {
	const story = Story.swarm(1, 2).do('docker service create -d --name web nigelpoulton/tu-demo:v1', 60);
	for (const tag of ['v2', 'v1'])
		story.do(`docker service update -d --no-resolve-image --image nigelpoulton/tu-demo:${tag} web`, 60);
	expect(slots(story)).toEqual(['v1']);
});

test('a version label survives pruning of the task history, and returns after a rollback', () => {
	const story = Story.swarm(1, 2).do('docker swarm update --task-history-limit 1');
	story.do('docker service create -d --name web --replicas 2 --update-delay 20s httpd:2.2.32', 60);
	for (const n of [2, 3, 4]) {
		story.do(`docker service update -d --env-add N=${n} web`, 10);
		expect(slots(story).sort()).toEqual([n === 2 ? '2.2.32' : `2.2.32 #${n - 1}`, `2.2.32 #${n}`]);
		story.do('', 60);
	}
	story.do('docker service rollback -d web', 1);
	expect(view(story).services[0]!.slots[0]!.wantedVersion).toBe('2.2.32 #3');
});

test("a list of versions is read once, however often it's drawn", () => {
	const service = [...web().world.view.bestStore()!.services.values()][0]!;
	let reads = 0;
	const old = Array.from({ length: 300 }, (_, i) => ({
		key: `old ${i}`,
		label: `1 #${i}`,
		isSolid: false,
		get image() {
			reads++;
			return 'httpd:1';
		}
	}));
	const updated = { ...service, versions: [...old, ...service.versions!] };
	for (let i = 0; i < 10; i++) expect(new Versions(updated, []).matter).toBe(false);
	expect(reads).toBe(old.length);
});
