/** A set of test data in a public git repository. */
export interface Source {
	repository: string;
	commit: string;
	/** Maps each file or folder in the repository to its name in our copy. */
	paths: Readonly<Record<string, string>>;
	/** The result of `checksumOf` for our copy. After you change the commit, the download's error gives the new value. */
	sha256: string;
}

/** The public data sets, by folder name. Both are under Apache-2.0. */
export const SOURCES: Readonly<Record<string, Source>> = {
	api: {
		repository: 'https://github.com/moby/moby.git',
		commit: 'b985e2313a8676e18072b442911fc8f64f17d440',
		paths: { 'api/docs/v1.40.yaml': 'v1.40.yaml', 'api/docs/v1.50.yaml': 'v1.50.yaml' },
		sha256: '7f6574f0b87d1506c1d18d0d60882cdb14393ad0fd4ffcdfb151bdeaaf772603'
	},
	raft: {
		repository: 'https://github.com/etcd-io/raft.git',
		// The tag v3.6.0, which SwarmKit uses.
		commit: 'f35a02212416d045c574e30aa59d4b07c4b8d732',
		paths: { testdata: 'testdata', 'quorum/testdata': 'quorum', 'confchange/testdata': 'confchange' },
		sha256: '0dc94248886017f93a020294f8a6c240d43eeaa7d4afd2356402d75e41249c94'
	}
};
