import type { RemoteLessonTexts } from '../en/elsewhere.ts';

const host = (address: string): string => new URL(address).host;

export const elsewhere: RemoteLessonTexts = {
	ask: (host) => `打开来自 ${host} 的课程？`,
	about: (address) =>
		`这个课程不属于本站。浏览器需要从 ${address} 加载它，因此 ${host(address)} 会知道你的 IP 地址。课程不能运行脚本，只能从同一个网站加载自己的图片和文件。`,
	open: '加载课程',
	cancel: '取消',
	askOnward: (host) => `${host} 要转到另一个网站，继续吗？`,
	aboutOnward: (host) =>
		`这个课程不在 ${host} 上。浏览器要先连接另一个网站，才能告诉你它是哪一个。那个网站会知道你的 IP 地址。`,
	follow: '继续',
	answered: (host, address) => `${host} 把你转到了 ${address}，课程来自那里。`,
	source: (link) => `<p>本课程来自 ${link}。</p>`,
	failed: '无法打开课程。',
	unreachable: (host) =>
		`无法连接 ${host}，或者它不允许其他网站加载它的文件（CORS）。如果这是你的服务器，可以在响应中加上“Access-Control-Allow-Origin: *”。`,
	missing: (host, status) => `${host} 上没有这个文件（状态码 ${status}）。检查地址是否正确。`,
	tooLarge: '文件超过了 Swarmlab 对课程文件的上限 2 MB。',
	broken: (problem) => `这个文件不是当前版本的 Swarmlab 能读取的课程。${problem}`
};
