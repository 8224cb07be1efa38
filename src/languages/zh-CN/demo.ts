import type { DemoTexts } from '../en/demo.ts';

export const demo: DemoTexts = {
	title: '快速认识集群',
	pull: '拔掉电源',
	pullAgain: '拔掉它的电源',
	next: '继续',
	again: '重新播放',
	firstLesson: '第一课',
	chapters: { healing: '机器断电', request: '访问网站', election: '领导者断电' },
	captions: {
		start: '4 台机器组成集群，运行着一个网站的 8 个副本。如果有一台断电呢？',
		workerOff: (worker) => `${worker} 断电了，上面的 2 个副本也停了。`,
		healing: '集群发现了故障，在其他机器上启动 2 个新副本。',
		request: '网站照常可用：每台开着的机器都能把请求转给副本。',
		leader: (leader) => `有 3 台机器负责管理集群，${leader} 是领导者。如果它也断电呢？`,
		leaderOff: (leader) => `${leader} 断电了，另外两台收不到它的消息。`,
		election: (leader) => `它们发起投票，选出 ${leader} 当新的领导者。`,
		end: '副本又恢复到 8 个，全程不用人工修复。到第一课亲手试试吧。'
	}
};
