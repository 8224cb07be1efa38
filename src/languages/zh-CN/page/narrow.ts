import type { PageTexts } from '../../en/page.ts';

export const narrow: PageTexts['narrow'] = {
	enlarge: '放大图示',
	shrink: '缩小图示',
	more: '提示和更多操作',
	notOver: '先完成这一步。需要帮助可以打开 ⋯ 菜单。',
	lessonDone: '这节课学完了。',
	unread: '有新内容',
	urgent: '遇到了问题，点击下方的目标查看原因。',
	diagrams: '其他图示和时间线'
};
