import { expect, it } from 'vitest';
import { textWidth } from '../../../../src/app/cluster/diagrams/layout/text.ts';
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
	logins: new Map([['moby', [{ machine: 'moby', registry, service: '' }]]])
};

it.each(['en', 'zh-CN'] as const)(
	'puts images and logins on one line, and wraps them if it is narrow (%s)',
	(language) => {
		const placer = imagePlacer(view, CLUSTER_TEXTS[language]);
		expect(placer.onNode('moby', 1000).height).toBeLessThan(24);
		for (const width of [110, 220, 400, 1000]) {
			const lists = [placer.onNode('moby', width), ...placer.registries(width)];
			expect(lists.map(({ labels }) => labels.findLast(({ kind }) => kind.endsWith('key'))?.kind)).toEqual([
				'key',
				'no key'
			]);
			for (const { labels, images: boxes, height } of lists) {
				for (const { x, y, text } of labels)
					expect([x + textWidth(text, 11.5) <= width, y <= height], text).toEqual([true, true]);
				for (const box of boxes)
					expect([box.x + box.width <= width, box.y + box.height <= height]).toEqual([true, true]);
			}
		}
	}
);
