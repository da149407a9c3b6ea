using System.Globalization;
using ClusterPanel.Benchmarks;

[assembly: System.Runtime.Versioning.SupportedOSPlatform("linux")]

// The script "run" in each folder starts this program with the name of a benchmark, and parses the numbers that it prints.
CultureInfo.CurrentCulture = CultureInfo.InvariantCulture;
Func<string[], Task> run = args.FirstOrDefault() switch
{
    "backup" => BackupBenchmark.RunAsync,
    "commands" => CommandsBenchmark.RunAsync,
    "create" => CreateBenchmark.RunAsync,
    "facts" => FactsBenchmark.RunAsync,
    "idle" => IdleBenchmark.RunAsync,
    "log" => LogBenchmark.RunAsync,
    "upgrade" => UpgradeBenchmark.RunAsync,
    _ => throw new InvalidOperationException("Start a benchmark with its script, such as benchmarks/create/run."),
};
await run(args[1..]);
