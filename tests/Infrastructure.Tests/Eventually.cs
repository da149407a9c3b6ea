using System.Diagnostics;
using System.Runtime.CompilerServices;

namespace ClusterPanel.Infrastructure.Tests;

/// <summary>Waits for what another thread or program does. Without a limit, a test that fails would never end.</summary>
internal static class Eventually
{
    public static async Task TrueAsync(Func<bool> condition, [CallerArgumentExpression(nameof(condition))] string text = "")
    {
        var watch = Stopwatch.StartNew();
        while (!condition())
        {
            Assert.True(watch.Elapsed < TimeSpan.FromMinutes(1), $"Not within a minute: {text}");
            await Task.Delay(10, TestContext.Current.CancellationToken);
        }
    }
}
