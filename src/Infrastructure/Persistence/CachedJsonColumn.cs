using Microsoft.EntityFrameworkCore.Storage.ValueConversion;
using Microsoft.Extensions.Caching.Memory;

namespace ClusterPanel.Infrastructure.Persistence;

/// <summary>
/// A <see cref="JsonColumn{T}"/> of immutable values that pages list by the thousand, where parsing takes most of the time. The key is
/// the stored text, so no value can be outdated.
/// </summary>
internal sealed class CachedJsonColumn<T>() : ValueConverter<T, string>(value => JsonColumn<T>.Write(value), text => Read(text))
    where T : class
{
    // Enough for the facts of 2,000 hosts.
    private const int MaxCharacters = 4 << 20;

    private static readonly MemoryCache Parsed = new(new MemoryCacheOptions { SizeLimit = MaxCharacters });

    public static T Read(string text) =>
        Parsed.Get<T>(text) ?? Parsed.Set(text, JsonColumn<T>.Read(text), new MemoryCacheEntryOptions { Size = text.Length });
}
