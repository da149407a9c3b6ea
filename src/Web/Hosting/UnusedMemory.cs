using System.Runtime.InteropServices;
using Microsoft.Extensions.Hosting;

namespace ClusterPanel.Web.Hosting;

/// <summary>
/// Returns memory to the system when the panel has become quiet. The garbage collector itself runs only while the panel allocates, so an
/// idle panel would keep for hours what its last deployment needed.
/// </summary>
internal sealed class UnusedMemory(TimeProvider time) : BackgroundService
{
    private const long MiB = 1024 * 1024;

    // Watching a few clusters and showing pages allocates less in a minute. Uploads and long logs allocate more.
    private const long Quiet = 512 * MiB;

    // Twice what the garbage collector lets the panel allocate before it runs (System.GC.Gen0MaxBudget in Web.csproj).
    private const long Worthwhile = 16 * MiB;

    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(1);
    private static readonly bool HasGlibc = NativeLibrary.TryGetExport(NativeLibrary.GetMainProgramHandle(), "malloc_trim", out _);
    private long _allocated;
    private long _kept;

    /// <summary>
    /// Lets all threads share two native heaps. glibc would create eight for each core, whose gaps it cannot return. Call it at the start.
    /// </summary>
    public static void LimitNativeHeaps()
    {
        const int ArenaMax = -8;
        if (HasGlibc)
        {
            _ = SetNativeHeapOption(ArenaMax, 2);
        }
    }

    /// <summary>True if a collection is worth its pause of some 100 ms. Call it once a minute.</summary>
    /// <param name="allocated">Bytes that the panel has allocated since its start.</param>
    /// <param name="used">The current size of its heap, in bytes.</param>
    internal bool IsDue(long allocated, long used)
    {
        var isQuiet = allocated - _allocated < Quiet;
        _allocated = allocated;
        return isQuiet && used - _kept > Worthwhile;
    }

    /// <summary>Sets what the last collection has left.</summary>
    /// <param name="used">The size of the heap after it, in bytes.</param>
    internal void Collected(long used) => _kept = used;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Interval, time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            if (IsDue(GC.GetTotalAllocatedBytes(), GC.GetTotalMemory(forceFullCollection: false)))
            {
                GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
                Collected(GC.GetTotalMemory(forceFullCollection: false));
            }

            if (HasGlibc)
            {
                _ = TrimNativeHeap(0);
            }
        }
    }

    // glibc keeps what the compiler, SQLite and OpenSSL have freed.
    [DllImport("libc", EntryPoint = "malloc_trim")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int TrimNativeHeap(nuint keep);

    [DllImport("libc", EntryPoint = "mallopt")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int SetNativeHeapOption(int option, int value);
}
