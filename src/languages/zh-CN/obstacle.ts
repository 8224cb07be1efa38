import type { ObstacleTexts } from '../en/obstacle.ts';

export const obstacle: ObstacleTexts = {
	later: '后面的步骤还要用到它。',
	suspected: '目标无法达成，可能就是这个原因。',
	rewound: '你回到了前面某一步完成之前的时间，目标无法达成可能是这个原因。',
	stuck: '这个目标还没有达成，暂时看不出原因。',
	repair: '这样就能恢复：',
	toStep: (step) => `你会回到第 ${step} 步。`,
	howRestart: '机器会回到你刚开始这一步时的状态。你在这一步写的文件会留一份副本。',
	useOurs: '从参考答案开始',
	howOurs: '机器会重新启动，并执行前面各步的参考答案。你写的文件会留一份副本。',
	wentBack: '已经退回去了。'
};
