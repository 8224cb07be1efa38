// A published port and a container's port in the wrong order.
import type { ServiceFacts } from '../../snapshot/snapshot.ts';
import { mentions, type Card } from '../cards.ts';
import type { PortRepair, Slip } from '../slip.ts';
import { cardsNamed, flagOf, ifTold, isInGoal, successesOf, type Work } from '../work.ts';
import { latestStack } from './stack-files.ts';

const pairsIn = ({ options }: Card): string[] => [...(options['--publish'] ?? []), ...(options['--publish-add'] ?? [])];

export function swappedServicePorts(work: Work): Slip | undefined {
	const { now, before, check, step, cards } = work;
	const inCards = cards.flatMap(pairsIn);
	const needed = [...((check.subject ?? step.subject)?.ports ?? []), ...inCards.map((pair) => parseInt(pair))];
	const open = Object.values(now.services).flatMap(({ ports }) => ports);
	for (const [name, service] of Object.entries(now.services))
		for (const [published, target] of Object.entries(service.targets)) {
			const [given, wanted] = [`${published}:${target}`, `${target}:${published}`];
			if (open.includes(target) || before.services[name]?.targets[published] === target) continue;
			const isNeeded = needed.includes(target) || isInGoal(work, String(target));
			const isIntended = inCards.includes(given) || (needed.includes(Number(published)) && !inCards.includes(wanted));
			if (!isNeeded || isIntended || !ifTold(work, String(target))) continue;
			// The file has been corrected, and only has to be deployed.
			if (service.stack !== '' && mentions(latestStack(work)?.text ?? '', wanted)) continue;
			const repair = repairOf(work, name, service, Number(published));
			return { kind: 'swappedPorts', given, wanted, repair, removes: repair.by !== 'file' };
		}
	return undefined;
}

function repairOf(work: Work, name: string, service: ServiceFacts, published: number): PortRepair {
	if (service.stack !== '') return { by: 'file' };
	const target = service.targets[published]!;
	const isInCard = work.cards.some((card) => pairsIn(card).includes(`${target}:${published}`) && card.isOnPage);
	if (work.secrecy !== 'shown' && !isInCard) return { by: 'swapping' };
	// `--publish-rm` removes every port with that target and mode, and Docker 1.12 has other flags.
	const isShared = Object.values(service.targets).filter((port) => port === target).length > 1;
	if (isShared || service.publish.includes('host') || work.lesson.era.startsWith('1.12'))
		return { by: 'recreating', command: `docker service rm ${name}` };
	const flags = `--publish-rm ${published}:${target} --publish-add ${target}:${published}`;
	return { by: 'command', command: `docker service update ${flags} ${name}` };
}

export function swappedContainerPorts(work: Work): Slip | undefined {
	const run = successesOf(work, 'docker run').at(-1);
	if (!run) return undefined;
	const inCards = cardsNamed(work, 'docker run').flatMap(pairsIn);
	const containers = [...(work.view.machines.get(run.machine)?.containers.values() ?? [])];
	for (const given of flagOf(run, '--publish')) {
		const wanted = given.split(':').reverse().join(':');
		const container = containers.find(({ state, ports }) => state === 'running' && ports?.includes(parseInt(given)));
		if (!container || inCards.includes(given) || !inCards.includes(wanted)) continue;
		if (!ifTold(work, String(parseInt(wanted)))) continue;
		const repair = { by: 'recreating', command: `docker rm -f ${container.name}` } as const;
		return { kind: 'swappedPorts', given, wanted, repair, removes: true };
	}
	return undefined;
}
