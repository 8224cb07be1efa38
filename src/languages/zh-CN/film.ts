import type { FilmTexts } from '../en/film.ts';

export const film: FilmTexts = {
	controls: '播放控制',
	play: '播放',
	pause: '暂停',
	again: '重播',
	position: '播放进度',
	remaining: (time) => `还剩 ${time}`,
	speed: '播放速度',
	asText: '用文字描述图示'
};
