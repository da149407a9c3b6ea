using ClusterPanel.Core;

namespace ClusterPanel.Web.Api;

/// <summary>One page of a list.</summary>
/// <param name="Items">The items of this page.</param>
/// <param name="Total">Number of items on all pages.</param>
internal sealed record Page<T>(IReadOnlyList<T> Items, int Total)
{
    private const int MaxItems = 500;

    /// <summary>Returns one page of a complete list.</summary>
    /// <exception cref="InvalidInputException">A value is out of range.</exception>
    public static Page<T> Of<TAll>(IReadOnlyCollection<TAll> all, int? skip, int? take, Func<TAll, T> select)
    {
        if (skip is < 0)
        {
            throw new InvalidInputException("skip", ApiMessages.SkipInvalid);
        }

        if (take is < 1 or > MaxItems)
        {
            throw new InvalidInputException("take", ApiMessages.TakeInvalid(MaxItems));
        }

        return new([.. all.Skip(skip ?? 0).Take(take ?? 100).Select(select)], all.Count);
    }
}
