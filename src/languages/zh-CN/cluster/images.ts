import { imageName, shortDigest } from '../../../core/view/text/names.ts';
import type { ImageName } from '../../../core/trace-events.ts';
import type { Sentences } from '../../narration/explain.ts';
import type { LoginMark, RegistryMark } from '../../../core/view/replicas/images.ts';
import type { ClusterTexts } from '../../en/cluster.ts';

export const images: ClusterTexts['images'] = {
	title: '镜像',
	none: '没有镜像',
	age: { old: '旧版', new: '新版' },
	notPushed: '未推送',
	local: '本机构建',
	more: (n: number): string => `还有 ${n} 个`,
	registry: '镜像仓库',
	registryOn: (machine) => `${machine} 上的镜像仓库`,
	where: ({ name, machine }: RegistryMark): string => (machine === '' ? name : `${machine} 上的 ${name}`),
	label: (image: ImageName, where: string): string =>
		`${where} 有镜像 ${imageName(image)}，${image.digest === '' ? '还没有推送' : `摘要是 ${shortDigest(image)}`}。`,
	behind: ({ service, image }) => `${service} 运行的仍是旧版 :${image.tag}。`,
	pinned: '固定在旧镜像的摘要上',
	pinnedSentence: (service) => `${service} 固定在旧镜像的摘要上，所以新任务运行的也是旧镜像。`,
	needsLogin: '需要密码',
	user: (service, hasLogin) => `服务 ${service} ${hasLogin ? '带有密码' : '没有密码'}`,
	login: ({ registry, service }: LoginMark): string[] =>
		service ? [`从 ${service} 收到了密码`, '收到了密码'] : [`已登录 ${registry}`, '已登录'],
	loginSentence: ({ machine, registry, service }) =>
		service ? `${machine} 随 ${service} 的任务收到了 ${registry} 的密码。` : `${machine} 已登录 ${registry}。`,
	userSentence: (service, registry, hasLogin) =>
		`${registry} 需要密码，服务 ${service} ${hasLogin ? '带有这个密码' : '没有这个密码'}。`,
	head: ['镜像', '位置', '摘要']
};

export const imageEvents: Pick<
	Sentences,
	'image.list' | 'image.login' | 'image.private' | 'image.registry' | 'image.transfer'
> = {
	'image.list': ({ where, images }) => `${where} 上有 ${images.length} 个镜像`,
	'image.login': ({ where, registry, isLoggedIn }) => `${where} ${isLoggedIn ? '登录了' : '退出了'} ${registry}`,
	'image.private': ({ where, registry }) => `${where} 在需要密码的仓库 ${registry} 里查找镜像`,
	'image.registry': ({ images }) => `镜像仓库里有 ${images.length} 个标签`,
	'image.transfer': ({ where, how, image }) =>
		`${where} ${how === 'pushed' ? '向镜像仓库推送了' : '从镜像仓库拉取了'} ${imageName(image)}（摘要 ${shortDigest(image)}）`
};
