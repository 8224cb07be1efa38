/** Texts for the page that shows a ready-made class plan. The plans are in lessons/class-plans.yaml. */
export const ready = {
	title: 'Start with a ready plan',
	back: 'Class page',
	adopt: 'Use for my class',
	print: 'Print',
	objectives: 'What learners can do afterwards',
	before: 'Before you begin',
	prepare: 'Send the class link. Learners only need a browser.',
	prepareLive: 'Choose "Use for my class", and everybody who has joined gets these lessons.',
	estimates:
		'The projector on the class page shows this plan in order. Times and sticking points are our estimates. If you run late, leave a challenge for home.',
	links: 'Class link and figures:',
	timetable: 'Timetable',
	day: (number: number): string => `Day ${number}`,
	start: 'Start',
	activity: 'Activity',
	figures: 'Figure to project',
	optional: "(if there's time)",
	polls: (count: number): string => (count === 1 ? '1 poll' : `${count} polls`),
	discuss: 'What to discuss',
	stuck: 'Where people get stuck',
	homework: 'Homework, which you can set on the class page:',
	replace: {
		title: 'Replace the lessons of your class?',
		text: "You've already chosen other lessons. Links that you've sent keep working.",
		assignment: "Your class has an assignment. With this plan's lessons, it becomes a different one, with a new link.",
		yes: 'Replace the lessons',
		no: 'Cancel'
	}
};
