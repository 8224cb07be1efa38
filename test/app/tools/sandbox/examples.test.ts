// Tests the sandbox's example stacks, deploying each with the command that the sandbox types for it.
import { expect, test } from 'vitest';
import { stackCommand } from '../../../../src/app/editor/file-import/stack-command.ts';
import { EXAMPLE_NAMES, type ExampleName } from '../../../../src/common/example-names.ts';
import { EXAMPLES } from '../../../../src/common/example-stacks.ts';
import { recordingOf, DEFAULT_CHOICE } from '../../../../src/app/tools/sandbox/start-shape.ts';
import { playNow } from '../../../../src/core/lesson/run/player.ts';
import { takeSnapshot } from '../../../../src/core/lesson/snapshot/snapshot.ts';
import { WorldMachines } from '../../../../src/core/lesson/run/world-machines.ts';
import { World } from '../../../../src/common/eager-world.ts';

/** What each example's web pages must contain, in the order in which its stack file's header comment lists them. */
const PAGES: Readonly<Record<ExampleName, readonly RegExp[]>> = {
	website: [/Hello from replica [123]<[^]*running on the node with the ID \w{25}/],
	wordpress: [/install\.php/],
	voting: [/Cats/, /No votes yet/],
	traefik: [/Name: shop/, /Welcome to nginx/]
};

test.each(EXAMPLE_NAMES)('%s is deployed, answers in the browser and causes no note', (name) => {
	const world = new World(recordingOf(DEFAULT_CHOICE)!);
	const machines = new WorldMachines(world);
	const files = Object.entries(EXAMPLES[name]).map(([file, text]) => ({ name: file, text }));
	for (const file of files) playNow(machines.writeFile('mgr1', file.name, file.text));
	const { code, stdout, stderr } = playNow(machines.run({ node: 'mgr1', text: stackCommand(files)! }));
	expect(code, stderr).toBe(0);
	expect(stdout + stderr).not.toMatch(/ignoring|swarmlab/i);
	playNow(machines.wait(60_000));

	const services = Object.values(takeSnapshot(world.view).services);
	expect(services.length).toBeGreaterThan(0);
	expect(services.filter(({ running, desired }) => running !== desired)).toEqual([]);
	const addresses = files[0]!.text.slice(0, files[0]!.text.indexOf('services:')).match(/http:\S+\w/g)!;
	const pages = addresses.map((url) => {
		let page = '';
		world.browse({ url, method: 'GET', body: '' }, (result) => (page = JSON.stringify(result)));
		playNow(machines.wait(2000));
		return page;
	});
	expect(pages).toEqual(PAGES[name].map((page) => expect.stringMatching(page) as unknown));
	expect(world.sim.notes.all()).toEqual([]);
});
