import type { PageTexts } from '../../en/page.ts';

export const predictions: Pick<PageTexts, 'predict' | 'quiz'> = {
	quiz: { title: '小测验', right: '答对了。', other: '不是这个。', again: '可以再选一个。' },
	predict: {
		before: '你觉得会发生什么？',
		skip: '跳过',
		notScored: '这道题不计分。',
		side: (letter) => `${letter} 侧：`,
		orPoint: '也可以直接在图中点选。',
		tie: (choices) => `${choices} 都有可能，选哪个都算对。`,
		kept: '你的预测',
		question: '问题',
		right: '你猜对了。',
		notJudged: '题目问的不是你这次的情况，所以你的答案不算对，也不算错。',
		or: '、',
		review: { said: '你的预测', happened: '答案', why: '原因' },
		skipped: '你跳过了这个问题。'
	}
};
