import { expect, it } from 'vitest';
import { imagePlacer } from '../../../../src/app/cluster/diagrams/replicas/image-rows.ts';
import type { ImagesView } from '../../../../src/core/view/replicas/images.ts';
import { CLUSTER_TEXTS } from '../../../../src/languages/narration/cluster-texts.ts';

const registry = 'docker-registry-cn.easemob.com';
const images = [
	{ repository: 'nginx', tag: 'alpine', digest: 'sha256:0a1b2c3d4e' },
	{ repository: `${registry}/redis`, tag: 'latest', digest: '' }
];
const view: ImagesView = {
	machines: new Map([['moby', images]]),
	registries: [
		{
			key: registry,
			name: registry,
			machine: '',
			images: [],
			behind: [],
			users: [{ service: 'redis', hasLogin: false }]
		}
	],
	pinned: [],
	logins: new Map([['moby', [{ machine: 'moby', registry, service: '' }]]])
};

it.each(['en', 'zh-CN'] as const)('keeps chips and their words inside any width (%s)', (language) => {
	const placer = imagePlacer(view, CLUSTER_TEXTS[language]);
	expect(placer.onNode('moby', 1000)[0]!.map(({ height }) => height)).toEqual([17, 17]);
	for (const width of [110, 220, 400, 1000]) {
		const [sheet] = placer.registries(width);
		const lists = [...placer.onNode('moby', width), sheet!.chips];
		expect(lists.map((chips) => chips.at(-1)!.icon).slice(-2)).toEqual(['key', 'no key']);
		for (const box of [...lists.flat(), sheet!]) {
			expect(box.width).toBeLessThanOrEqual(width);
			for (const { x, y, width, height, text } of box.labels)
				expect([x + width <= box.width, y + height <= box.height], text).toEqual([true, true]);
		}
	}
});

it('only shows the images that matter, and a digest only if the name is ambiguous', () => {
	const wordsIn = (images: ImagesView): string[] =>
		imagePlacer(images, CLUSTER_TEXTS.en)
			.onNode('moby', 1000)[1]!
			.flatMap(({ labels }) => labels.map(({ text }) => text));
	expect(wordsIn(view)).toEqual(['redis:latest', 'not pushed', 'logged in']);
	const machines = new Map([['moby', [images[0]!]]]);
	expect(wordsIn({ ...view, machines })).toEqual(['nginx:alpine', 'logged in']);
	machines.set('node1', [{ ...images[0]!, digest: 'sha256:ffffffffff' }]);
	expect(wordsIn({ ...view, machines })).toEqual(['nginx:alpine', '@0a1b2c3', 'logged in']);
});
