import type { DemoTexts } from '../en/demo.ts';

export const demo: DemoTexts = {
	title: '快速认识集群',
	pull: '拔掉电源',
	pullAgain: '拔掉它的电源',
	next: '继续',
	again: '重新播放',
	chapters: { healing: '机器断电', request: '访问网站', election: '领导者断电' },
	toy: {
		invite: '点任意一台机器，亲手试试',
		starting: '正在启动集群…',
		back: '回到演示',
		switches: '电源',
		well: '集群正在运行，访客不断到来。点任意一台机器，拔掉它的电源。',
		unnoticed: (machine) => `${machine} 断电了。集群会先等一会儿，看它能不能恢复。`,
		replacing: '副本不够了，集群正在启动新的。',
		recovered: (machine) => `8 个副本都在运行。点 ${machine} 恢复供电，或者再拔一台。`,
		electing: '集群现在没有领导者，管理节点会投票选一个。',
		noMajority: '多数管理节点断电了，集群无法补充副本。先给其中一台恢复供电。',
		stopped: 'Swarmlab 出了问题，模拟已停止。可以回到演示再试一次。'
	},
	captions: {
		start: '4 台机器组成集群，运行着一个网站的 8 个副本。如果有一台断电呢？',
		workerOff: (worker) => `${worker} 断电了，上面的 2 个副本也停了。`,
		healing: '集群发现了故障，在其他机器上启动 2 个新副本。',
		request: '每台开着的机器都能把请求转给副本。',
		answered: '网站照常可用。',
		leader: (leader) => `有 3 台机器负责管理集群，${leader} 是领导者。如果它也断电呢？`,
		leaderOff: (leader) => `${leader} 断电了，另外两台收不到它的消息。`,
		vote: (candidate) => `${candidate} 等不下去了，发起投票。`,
		election: (leader) => `${leader} 得到 3 票中的 2 票，成为新的领导者。`,
		healingAgain: (leader) => `${leader} 补上缺少的 2 个副本。`,
		end: '副本又恢复到 8 个，全程不用人工修复。到第一课亲手试试吧。'
	}
};
