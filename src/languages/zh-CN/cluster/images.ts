import { imageName, shortDigest } from '../../../core/view/text/names.ts';
import type { ImageName } from '../../../core/trace-events.ts';
import type { Sentences } from '../../narration/explain.ts';
import type { RegistryMark } from '../../../core/view/replicas/images.ts';
import type { ClusterTexts } from '../../en/cluster.ts';

export const images: ClusterTexts['images'] = {
	title: '镜像',
	none: '没有镜像',
	digest: '摘要',
	notPushed: '未推送',
	more: (n: number): string => `还有 ${n} 个`,
	registry: '镜像仓库',
	where: ({ name, machine }: RegistryMark): string => (machine === '' ? name : `${machine} 上的 ${name}`),
	label: (image: ImageName, where: string): string =>
		`${where} 有镜像 ${imageName(image)}，${image.digest === '' ? '还没有推送' : `摘要是 ${shortDigest(image)}`}。`,
	behind: ({ service, image }) => `${service} 运行的是 @${shortDigest(image)}，不是仓库里的 ${image.tag}。`,
	head: ['镜像', '位置', '摘要']
};

export const imageEvents: Pick<Sentences, 'image.list' | 'image.registry' | 'image.transfer'> = {
	'image.list': ({ where, images }) => `${where} 上有 ${images.length} 个镜像`,
	'image.registry': ({ images }) => `镜像仓库里有 ${images.length} 个标签`,
	'image.transfer': ({ where, how, image }) =>
		`${where} ${how === 'pushed' ? '向镜像仓库推送了' : '从镜像仓库拉取了'} ${imageName(image)}（摘要 ${shortDigest(image)}）`
};
