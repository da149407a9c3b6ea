using ClusterPanel.Core.Backups;

namespace ClusterPanel.Core.Tests.Backups;

public sealed class RetentionTests
{
    private static readonly BackupSchedule Default = new(Samples.ClusterId);

    [Fact]
    public void Expired_OnlyBackupWasImportedLongAgo_IsKept() =>
        Assert.Empty(
            Default.Expired([Made(Samples.Now.AddDays(-31), isVerified: false) with { Origin = BackupOrigin.Imported }], Samples.Now)
        );

    [Fact]
    public void Expired_LastVerifiedBackupLacksItsFileForNow_IsKept()
    {
        var verified = Made(Samples.Now.AddDays(-50)).WithoutFile(Samples.Now);

        Assert.Empty(Default.Expired([verified, Made(Samples.Now.AddDays(-1), isVerified: false)], Samples.Now));
    }

    [Fact]
    public void Expired_OnlyCompleteBackupIsNotVerified_IsKept()
    {
        var (complete, broken) = (Made(Samples.Now.AddDays(-50), isVerified: false), Made(Samples.Now.AddDays(-40), isVerified: false));
        broken = broken with { Size = null };

        Assert.Equal([broken], Default.Expired([complete, broken], Samples.Now));
    }

    [Fact]
    public void Expired_OldBackupWasImportedAgainByAnEarlierPanel_DoesNotDisplaceANewerOne()
    {
        var (old, yesterday) = (Made(Samples.Now.AddDays(-20)) with { AddedAt = Samples.Now }, Made(Samples.Now.AddDays(-1)));

        Assert.Equal([old], (Default with { KeepCount = 1 }).Expired([old, yesterday], Samples.Now));
    }

    [Fact]
    public void Expired_BackupsEveryMinuteForAnHour_LeaveTheEarlierDays()
    {
        var nights = Enumerable.Range(1, 13).Select(day => Made(Samples.Now.AddDays(-day))).ToList();
        var minutes = Enumerable.Range(0, 60).Select(minute => Made(Samples.Now.AddMinutes(-minute))).ToList();

        Assert.Equal(minutes.Skip(14), Default.Expired([.. nights, .. minutes], Samples.Now));
    }

    [Fact]
    public void Expired_SeededBackupsFailuresImportsAndClockJumps_NeverTakeWhatMustStay()
    {
        for (var seed = 0; seed < 200; seed++)
        {
            var random = new Random(seed);
            var schedule = Default with { KeepCount = random.Next(1, 6), KeepDays = random.Next(1, 20) };
            var (now, kept) = (Samples.Now, new List<Backup>());
            for (var i = 0; i < 100; i++)
            {
                now += random.Next(20) == 0 ? TimeSpan.FromDays(random.Next(-60, 60)) : TimeSpan.FromMinutes(Math.Pow(2, random.Next(12)));
                now = now.AddSeconds(1);
                var made = random.Next(8) switch
                {
                    0 => Made(now, isVerified: false) with { Size = null },
                    1 => Made(now, isVerified: false),
                    2 => Made(now.AddDays(-random.Next(90)), isVerified: false) with { Origin = BackupOrigin.Imported, AddedAt = now },
                    _ => Made(now),
                };
                kept.Add(made);
                var verified = kept.Where(b => b.VerifiedAt is not null && b.TakenAt <= now).OrderByDescending(b => b.TakenAt).ToList();

                var expired = schedule.Expired(kept.OrderBy(_ => random.Next()), now).ToList();

                kept.RemoveAll(expired.Contains);
                var young = verified.FindAll(b => now - b.TakenAt <= TimeSpan.FromDays(schedule.KeepDays));
                var days = young.Select(b => b.TakenAt.Date).Distinct().Take(schedule.KeepCount);
                Assert.DoesNotContain(expired, b => b.Origin == BackupOrigin.Imported || b == made || b == verified.FirstOrDefault());
                Assert.Empty(expired.Intersect(young.Take(schedule.KeepCount)));
                Assert.Empty(expired.Intersect(days.Select(day => young.First(b => b.TakenAt.Date == day))));
                Assert.InRange(kept.Intersect(verified).Count(), 0, 2 * schedule.KeepCount - 1);
                Assert.Empty(kept.Intersect(verified.Skip(1).Except(young)));
            }
        }
    }

    private static Backup Made(DateTimeOffset at, bool isVerified = true) =>
        new(Guid.NewGuid(), Samples.ClusterId, "blue", BackupOrigin.Scheduled)
        {
            TakenAt = at,
            AddedAt = at,
            Size = 1,
            VerifiedAt = isVerified ? at : null,
        };
}
