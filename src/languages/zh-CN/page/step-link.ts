import type { StepLinkTexts } from '../../en/page/step-link.ts';

export const stepLinkTexts: StepLinkTexts = {
	copy: '复制',
	copied: '已复制',
	showQr: '显示二维码',
	hideQr: '隐藏二维码',
	qr: '链接的二维码',
	bring: '让所有人来到这一步',
	bringLead: '打开这个链接，就会来到这一步。还没学到这里的人，前面的步骤会自动执行。'
};
