/** Weekday names in the C locale. Sunday is at index 0, as in `Date`. */
export const WEEKDAYS = ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday'];

export const MONTHS = [
	'January',
	'February',
	'March',
	'April',
	'May',
	'June',
	'July',
	'August',
	'September',
	'October',
	'November',
	'December'
];

export const SHORT_WEEKDAYS = WEEKDAYS.map((name) => name.slice(0, 3));

export const SHORT_MONTHS = MONTHS.map((name) => name.slice(0, 3));
