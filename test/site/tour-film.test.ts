// Checks each caption of the start page's tour against the film that visitors download.
import { beforeAll, expect, it } from 'vitest';
import type { Film, Scene } from '../../src/app/cluster/film/film.ts';
import { Reel } from '../../src/app/cluster/film/reel.ts';
import { ingressView } from '../../src/core/view/ingress/ingress.ts';
import { runningContainers, runningTasks } from '../../src/core/view/running.ts';
import { loadLanguages } from '../../src/languages/all.ts';
import { demo as en } from '../../src/languages/en/demo.ts';
import { demo as zhCN } from '../../src/languages/zh-CN/demo.ts';
import { shootTour, tourFilm } from '../../src/site/stills/tour-film.ts';

let films: Film[];
beforeAll(async () => {
	await loadLanguages();
	const footage = shootTour();
	films = JSON.parse(JSON.stringify([tourFilm(footage, en, 'en'), tourFilm(footage, zhCN, 'zh-CN')])) as Film[];
});

/** Returns the first and the last scene with this caption. */
function scenesOf(caption: string): [Scene, Scene] {
	const film = films[0]!;
	const index = film.shots.findIndex((shot) => shot.caption === caption);
	expect(index, caption).toBeGreaterThanOrEqual(0);
	const [start, end] = [new Reel(film), new Reel(film)];
	return [start.sceneAt(start.starts[index]!), end.sceneAt(end.endOf(index))];
}

const copies = ({ cluster }: Scene): number => runningTasks(cluster).size;
const powered = ({ cluster }: Scene): string[] =>
	[...cluster.machines.values()].filter(({ power }) => power !== 'off').map(({ name }) => name);
const leader = ({ cluster }: Scene): string | undefined => cluster.leader()?.machine;

it('loses two of eight copies with a machine, and replaces them on the others', () => {
	const [start] = scenesOf(en.captions.start);
	expect([powered(start).length, copies(start)]).toEqual([4, 8]);
	for (const scene of scenesOf(en.captions.workerOff('wrk1')))
		expect([powered(scene), copies(scene)]).toEqual([['mgr1', 'mgr2', 'mgr3'], 6]);
	expect(scenesOf(en.captions.healing).map(copies)).toEqual([6, 8]);
});

it('sends a request to each running machine, and only counts it once it has come back', () => {
	const reel = new Reel(films[0]!);
	const shot = reel.film.shots.findIndex(({ caption }) => caption.startsWith(en.captions.request));
	const seen = new Set<string>();
	for (let position = reel.starts[shot]!; position < reel.endOf(shot); position += 50) {
		const { cluster, beat, pending } = reel.sceneAt(position);
		const { flight, requests } = ingressView(cluster, () => 'worker');
		if (!flight) continue;
		const { from, to } = flight.path.at(-1)!;
		expect(runningContainers(cluster.machines.get(to!.machine)!)).not.toEqual([]);
		if (requests === 0) expect(to!.machine).not.toBe(from.machine);
		seen.add(
			`${flight.address} ${beat ? 'travels' : flight.status}, ${requests} counted${pending ? '' : ', still up'}`
		);
	}
	expect([...seen]).toEqual([
		'mgr1 travels, 0 counted',
		'mgr1 200, 1 counted',
		'mgr2 travels, 1 counted',
		'mgr2 200, 2 counted',
		'mgr3 travels, 2 counted',
		'mgr3 200, 3 counted',
		'mgr3 200, 3 counted, still up'
	]);
});

it('elects a new leader once the first has lost power, and recovers again', () => {
	for (const scene of scenesOf(en.captions.leader('mgr1')))
		expect([scene.cluster.managers().length, leader(scene)]).toEqual([3, 'mgr1']);
	for (const scene of scenesOf(en.captions.leaderOff('mgr1')))
		expect([powered(scene), leader(scene)]).toEqual([['mgr2', 'mgr3'], undefined]);
	const [end] = scenesOf(en.captions.end);
	// Nobody leads while the request for votes is on the screen.
	expect(scenesOf(en.captions.vote(leader(end)!)).map(leader)).toEqual([undefined, undefined]);
	expect(scenesOf(en.captions.election(leader(end)!)).map(leader)).toEqual([leader(end), leader(end)]);
	const { picture } = films[0]!.shots.find(({ caption }) => caption === en.captions.vote(leader(end)!))!;
	expect(picture).toMatchObject({
		beats: [{ is: 'timeout' }, { is: 'ask' }, { is: 'answer', from: ['mgr3'] }].map((beat) => ({ beat }))
	});
	expect(scenesOf(en.captions.healingAgain(leader(end)!)).map(copies)).toEqual([6, 8]);
	expect(copies(end)).toBe(8);
	// Nobody repairs anything: the only command creates the service.
	expect(end.cluster.commands.map(({ line }) => line.split(' ')[0])).toEqual(['docker']);
});

it('only goes forwards, pulls the first plug within ten seconds, and takes under a minute', () => {
	for (const { shots } of films) {
		const times = shots.flatMap(({ picture }) => ('from' in picture ? [picture.from.t, picture.to.t] : []));
		expect(times).toEqual(times.toSorted((a, b) => a - b));
		const lengths = shots.map(({ ms, hold }) => ms + (hold?.ms ?? 0));
		expect(lengths[0]).toBeLessThan(9000);
		expect(lengths.reduce((sum, ms) => sum + ms)).toBeLessThan(60_000);
	}
});
