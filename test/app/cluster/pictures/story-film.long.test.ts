// Plays commands in a simulated swarm, and searches all that their films can draw.
import { expect, it } from 'vitest';
import { EventExplainer } from '../../../../src/app/cluster/explanation/event-explainer.ts';
import { Mask } from '../../../../src/app/cluster/pictures/mask/mask.ts';
import { maskedData } from '../../../../src/app/cluster/pictures/mask/masked-data.ts';
import { sourcesOf } from '../../../../src/app/cluster/pictures/mask/sources.ts';
import { storyFilm } from '../../../../src/app/cluster/pictures/story-film.ts';
import { Story } from '../../../core/view/story.ts';
import { watchFrames } from '../explanation/frames.ts';
import { watchNews } from '../explanation/news.ts';

/** Plain words and digits, which only the masking of the data can hide. */
const PASSWORDS = /swordfish|4711|zebra/;

/** Returns the paths of the texts that have a password. No diagram draws `commands`, variables or a service's labels. */
function leaksIn(data: unknown, path: string): string[] {
	if (typeof data === 'string') return PASSWORDS.test(data) ? [`${path}: ${data}`] : [];
	if (typeof data !== 'object' || data === null || /\.(?:commands|env|settings\.value\.labels)$/.test(path)) return [];
	const entries = data instanceof Map ? [...(data as Map<string, unknown>)] : Object.entries(data);
	return entries.flatMap(([key, value]) => leaksIn(value, `${path}.${key}`));
}

it('has no password in its captions, commands, events or clusters', () => {
	const played = Story.swarm(1, 2);
	const { world } = played;
	const [news, framesOf] = [watchNews(world), watchFrames(world)];
	const alts = [
		'docker service create -d --name web -p 80:80 -e A=swordfish -l b=4711 nginx',
		'curl -s -u ann:zebra http://wrk1/swordfish?pin=4711',
		'curl -s http://ann:zebra@wrk1',
		'docker node update --label-add pin=4711 wrk1; docker service scale -d web=3',
		'docker service create -d --name job --restart-condition none alpine zebra; docker service scale -d web=4',
		'curl -s zebra; docker service scale -d web=5',
		"docker service update -d --health-cmd 'true zebra' --health-interval 1s web"
	].map((line) => {
		played.do(line, 60);
		const events = world.sim.trace.retained;
		const mask = new Mask(sourcesOf(world.view, events));
		const story = news.read()!.story!;
		const explainer = new EventExplainer(maskedData(events, mask));
		const original = (seq: number) => events.find((event) => event.seq === seq);
		const past = { explainer, original, machines: [], language: 'en', mask, outputOf: () => 'swordfish 4711' } as const;
		const film = storyFilm(story, framesOf(story), past);
		expect(leaksIn(events, 'events')).not.toEqual([]);
		expect([...leaksIn(film, 'film'), ...leaksIn(explainer.events, 'events')]).toEqual([]);
		return film.shots.map(({ caption }) => caption).join(' ');
	});
	console.log(`${alts.length} films`);
	expect(alts[0]).toContain('web');
	expect(alts[1]).toMatch(/^mgr1 sent a request to wrk1\./);
});
