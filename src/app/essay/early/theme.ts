import { saveValue, loadValue } from '../../storage/storage.ts';

const system = matchMedia('(prefers-color-scheme: dark)');
const { dataset } = document.documentElement;
const isDark = (): boolean => (dataset['theme'] ? dataset['theme'] === 'dark' : system.matches);

/** Applies the saved theme, which is shared by all pages of the site. */
export function applyTheme(): void {
	const theme = loadValue('theme', (value) => value === 'light' || value === 'dark');
	if (theme) dataset['theme'] = theme;
	else delete dataset['theme'];
}

/** Sets up the theme toggle. Switching to the system's current theme makes the page follow the system setting again. */
export function initThemeToggle(): void {
	const button = document.getElementById('theme')!;
	const show = (): void => button.setAttribute('aria-pressed', String(isDark()));
	button.onclick = () => {
		saveValue('theme', isDark() !== system.matches ? 'system' : isDark() ? 'light' : 'dark');
		applyTheme();
		show();
	};
	system.addEventListener('change', show);
	show();
}
