using System.Diagnostics;
using System.Runtime.CompilerServices;

namespace ClusterPanel.Tests.Fakes;

/// <summary>Runs a test in a process of its own, with little memory and time.</summary>
public static class Capped
{
    private const string HeapLimit = "DOTNET_GCHeapHardLimit";
    private const long Memory = 384L << 20;

    private static readonly TimeSpan Time = TimeSpan.FromSeconds(100);

    /// <summary>Starts the calling test again under the caps, where this runs <paramref name="test"/>.</summary>
    public static async Task RunAsync(object testClass, Func<Task> test, [CallerMemberName] string method = "")
    {
        if (Environment.GetEnvironmentVariable(HeapLimit) is not null)
        {
            await test();
            return;
        }

        var type = testClass.GetType();
        var program = Path.ChangeExtension(type.Assembly.Location, null);
        var start = new ProcessStartInfo(program, ["-method", $"{type.FullName}.{method}", "-noColor"]) { RedirectStandardOutput = true };
        start.Environment[HeapLimit] = $"{Memory:X}";
        using var process = Process.Start(start)!;
        try
        {
            var output = await process.StandardOutput.ReadToEndAsync().WaitAsync(Time);
            Assert.True(output.Contains("Total: 1, Errors: 0, Failed: 0, Skipped: 0", StringComparison.Ordinal), output);
        }
        finally
        {
            process.Kill();
        }
    }
}
