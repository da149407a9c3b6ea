// One lab, one machine: scenarios run one after another.
[assembly: Xunit.v3.Parallelization(Mode = Xunit.Sdk.ParallelMode.None)]
[assembly: ClusterPanel.EndToEnd.Tests.Fixtures.ScenarioEnd]

// Lab hosts are Linux, and so is their machine.
[assembly: System.Runtime.Versioning.SupportedOSPlatform("linux")]
[assembly: System.Runtime.CompilerServices.InternalsVisibleTo("ClusterPanel.Benchmarks.Commands")]
[assembly: System.Runtime.CompilerServices.InternalsVisibleTo("ClusterPanel.Benchmarks.Create")]
[assembly: System.Runtime.CompilerServices.InternalsVisibleTo("ClusterPanel.Benchmarks.Facts")]
[assembly: System.Runtime.CompilerServices.InternalsVisibleTo("ClusterPanel.Benchmarks.Idle")]
[assembly: System.Runtime.CompilerServices.InternalsVisibleTo("ClusterPanel.Benchmarks.Log")]
[assembly: System.Runtime.CompilerServices.InternalsVisibleTo("ClusterPanel.Benchmarks.Upgrade")]
[assembly: System.Runtime.CompilerServices.InternalsVisibleTo("ClusterPanel.Benchmarks.Backup")]
