namespace ClusterPanel.Core.Engine;

/// <summary>
/// Renews a lease while its work runs. Stops the work 15 s after the <em>start</em> of the last claim or successful renewal, by this
/// process's monotonic clock. That is 5 s before the database allows another process to claim it.
/// </summary>
internal sealed class LeaseKeeper(IDeploymentLeases leases, Lease lease, TimeProvider time)
{
    /// <summary>True if the work was stopped because another process holds the lease, or could hold it.</summary>
    public bool Lost { get; private set; }

    /// <summary>Runs until the work is canceled. Cancels it if the lease is lost.</summary>
    /// <param name="claimed">Timestamp from before the process requested the lease.</param>
    /// <param name="work">Controls the deployment's work.</param>
    public async Task RunAsync(long claimed, CancellationTokenSource work)
    {
        var renewed = claimed;
        try
        {
            while (true)
            {
                var remaining = Lease.StopAfter - time.GetElapsedTime(renewed);
                await Task.Delay(
                    remaining < TimeSpan.Zero ? TimeSpan.Zero
                        : remaining < Lease.RenewEvery ? remaining
                        : Lease.RenewEvery,
                    time,
                    work.Token
                );
                var renewalStart = time.GetTimestamp();
                if (await RenewAsync(renewed, work.Token) is not { } isHeld)
                {
                    if (time.GetElapsedTime(renewed) < Lease.StopAfter)
                    {
                        continue;
                    }

                    isHeld = false;
                }

                if (!isHeld)
                {
                    Lost = true;
                    await work.CancelAsync();
                    return;
                }

                renewed = renewalStart;
            }
        }
        catch (OperationCanceledException) { }
    }

    // True: renewed. False: another process holds the lease. Null: the database did not respond in time.
    private async Task<bool?> RenewAsync(long renewed, CancellationToken cancellationToken)
    {
        var remaining = Lease.StopAfter - time.GetElapsedTime(renewed);
        if (remaining <= TimeSpan.Zero)
        {
            return null;
        }

        // Uses the source's own timeout. A separate timer could fire after this method has returned, and its exception would end the
        // process.
        using var deadline = new CancellationTokenSource(remaining, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        try
        {
            return await leases.RenewAsync(lease, linked.Token);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return null;
        }
        catch (Exception e) when (e is not OperationCanceledException)
        {
            return null;
        }
    }
}
