import { expect, test } from 'vitest';
import { encodeMessage } from '../../../src/common/connect-protocol.ts';
import { Summaries, type SwarmObjects } from '../../../src/cli/real/summaries.ts';
import { runToEnd } from '../../../src/cli/run-to-end.ts';
import type { ServiceSummary } from '../../../src/core/trace-events.ts';
import { appView } from '../../../src/core/view/app/app.ts';
import { Story } from '../../core/view/story.ts';

test("the page receives a real swarm's links between services, but no variables, labels or paths", () => {
	const { world } = Story.swarm(1, 0)
		.do('printf private | docker secret create key -', 5)
		.do('for name in db postgres; do docker service create -d --name $name redis; done')
		.do('docker service create -d --name proxy traefik:v3.6')
		.do(
			"docker service create -d --name web --secret key -e DB_URL=redis://me:private@db:6543/private -e DB_PASSWORD=postgres -e API_HOST=private --mount type=bind,src=/private,dst=/a --mount src=data,dst=/b -l 'traefik.http.routers.a.rule=Host(`private.test`)' nginx"
		);
	const services = JSON.parse(
		runToEnd(world, 'mgr1', 'docker service inspect db postgres proxy web')!.stdout
	) as SwarmObjects['services'];
	const swarm = { ID: 'swarm', Spec: {} } as SwarmObjects['swarm'];
	const objects = { swarm, unlockKey: '', nodes: [], services, tasks: [], networks: [], secrets: [], configs: [] };
	const sent = encodeMessage([...new Summaries(0, (id) => id).of(objects).service]);
	expect(sent).not.toMatch(/private|6543/);
	world.view.bestStore()!.services = new Map(JSON.parse(sent) as [string, ServiceSummary][]);
	const { links, boxes } = appView(world.view);
	expect(links.map(({ key, basis, passed }) => [key, basis, passed])).toEqual([
		['service proxy > service web', 'label', 0],
		['service web > service db', 'variable', 0]
	]);
	expect(boxes.at(-1)!.belongings.map(({ name }) => name)).toEqual(['key', 'data']);
});
