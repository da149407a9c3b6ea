using ClusterPanel.Infrastructure.Persistence;

namespace ClusterPanel.Infrastructure.Tests.Persistence;

public abstract class SettingStoreTests(IDatabases databases) : DatabaseTests(databases)
{
    // As the first recovery key, when two commands create it.
    [Fact]
    public async Task Save_NewSettingByManyAtOnce_KeepsOneOfTheirValues()
    {
        var settings = Panel.Get<SettingStore>();
        string[] values = ["a", "b", "c", "d"];
        foreach (var name in Enumerable.Range(0, 50).Select(_ => $"{Guid.NewGuid()}"))
        {
            await Task.WhenAll(values.Select(value => Task.Run(() => settings.SaveAsync(name, value, TestPanel.Seeded, Stop), Stop)));

            Assert.Contains(await settings.FindAsync(name, Stop), values);
        }
    }
}
