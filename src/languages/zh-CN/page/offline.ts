import type { OfflineWords } from '../../en/page/offline.ts';

export const offline: OfflineWords = {
	title: 'Swarmlab 有新版本。',
	text: '可以现在更新，更新后会回到当前位置；也可以先做完手头的事。',
	update: '更新'
};
