using System.Globalization;

namespace ClusterPanel.Tests.Fakes;

/// <summary>Records durations for <c>benchmarks/limits</c>. A test that asserted them would fail on a busy machine.</summary>
public static class Durations
{
    private static readonly Lock Lock = new();

    public static void Record(string name, double seconds)
    {
        if (Environment.GetEnvironmentVariable("CLUSTERPANEL_OUTPUT") is not { Length: > 0 } output)
        {
            return;
        }

        lock (Lock)
        {
            // Scenarios in other processes may have the file open.
            using var file = new StreamWriter(
                File.Open(Path.Combine(output, "durations.tsv"), FileMode.Append, FileAccess.Write, FileShare.ReadWrite)
            );
            file.WriteLine(string.Create(CultureInfo.InvariantCulture, $"{name}\t{seconds:0.000}"));
        }
    }
}
